/**
 * Screenshots for people to look at. The tests look at what a program can see.
 *
 * - `node web/test/screenshots.ts FOLDER [NAME…]` shows every page, wide and narrow, light and dark.
 * - `node web/test/screenshots.ts --guides` makes the pictures in the instructors' guides again.
 */
import { join } from "node:path";
import { pagesOf } from "./all-pages.ts";
import { openDemo } from "./demo.ts";

const looks = [
  { name: "wide-light", width: 1280, height: 860, scheme: "light" },
  { name: "wide-dark", width: 1280, height: 860, scheme: "dark" },
  { name: "phone-light", width: 390, height: 844, scheme: "light" },
  { name: "phone-dark", width: 390, height: 844, scheme: "dark" },
] as const;

/** The guide in `docs/teach` that shows a page, by the page's name. */
const guides: Readonly<Record<string, string>> = {
  "course-settings": "courses",
  "people-of-course": "people",
  "contents-instructor": "materials",
  "work-instructor": "work",
  "assignment-settings": "assignments",
  grade: "grading",
  "quiz-questions": "quizzes",
  "grades-instructor": "grades",
  "forum-instructor": "forum",
  "progress-instructor": "progress",
};

const [folder, ...names] = process.argv.slice(2);
if (folder === undefined) throw new Error("Name a folder for the screenshots, or use --guides.");

/** The files to make of a page. */
function picturesOf(name: string, into: string) {
  if (into === "--guides") {
    const file = join(import.meta.dirname, `../../docs/pictures/teach-${guides[name]}.png`);
    return name in guides ? [{ look: looks[0], file }] : [];
  }
  const isWanted = names.length === 0 || names.some((prefix) => name.startsWith(prefix));
  return isWanted ? looks.map((look) => ({ look, file: join(into, `${name}-${look.name}.png`) })) : [];
}

const demo = await openDemo();
try {
  for (const { name, who, path } of await pagesOf(demo))
    for (const { look, file } of picturesOf(name, folder)) {
      const context = await demo.profileOf(who, look);
      const page = await context.newPage();
      page.on("pageerror", (error) => console.log(`${name}: ${error.message}`));
      page.on(
        "console",
        (message) => message.type() === "error" && console.log(`${name}: ${message.text()}`),
      );
      await page.goto(path);
      await page.waitForLoadState("networkidle");
      await page.screenshot({ path: file });
      await context.close();
      console.log(file);
    }
} finally {
  await demo.close();
}
