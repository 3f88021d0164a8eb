/**
 * On every page, axe has no findings, text is drawn, at most one button is filled, and nothing fails in the console. In
 * `npm run test:all`, the pages take turns in the two looks. `npm run prove -- pages` checks each in both.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { isAppPage } from "../src/app/service-worker/app-pages.ts";
import { pagesOf } from "./all-pages.ts";
import { findings } from "./axe.ts";
import { type Demo, openDemo } from "./demo.ts";
import { visitSettled } from "./settled.ts";
import { setLook } from "./tabs.ts";

const looks = [
  { width: 1280, height: 860, scheme: "light" },
  { width: 390, height: 844, scheme: "dark" },
] as const;
/** Pages looked at side by side: while one waits for the school, another is drawn. */
const concurrency = 3;

let demo: Demo;
let allPages: Awaited<ReturnType<typeof pagesOf>>;

before(async () => {
  demo = await openDemo();
  allPages = await pagesOf(demo);
});
after(() => demo?.close());

test("every page can be read by everyone: wide and light, narrow and dark", { concurrency }, async (t) => {
  const pages = Map.groupBy(allPages, ({ who }) => who);
  await Promise.all(
    [...pages].map(async ([who, theirs]) => {
      const page = await demo.tabOf(who);
      for (const [turn, look] of looks.entries()) {
        const chosen = theirs.filter((_, at) => process.env.ALL_PAGES === "1" || at % looks.length === turn);
        await setLook(page, look);
        for (const { name, path } of chosen)
          await t.test(`${name}, ${look.width} wide, ${look.scheme}`, () => lookAt(page, path));
      }
    }),
  );
});

test("every feature has a page among those that are checked", () => {
  const features = join(import.meta.dirname, "../src/features");
  const checked = allPages.map(({ path }) => new URL(path, demo.url).pathname);
  // SCORM's only page needs an imported package. Those of problems need a cut sheet, so `practice/problems.test.ts` checks them.
  const exclude = ["scorm", "problems"];
  const missing = globSync("**/routes.ts", { cwd: features, exclude }).flatMap((file) => {
    const routes = readFileSync(join(features, file), "utf8").match(/(?<=path: ")[^"]+/g) ?? [];
    const pattern = new RegExp(
      `/(${routes.join("|").replaceAll("/{-$section}", "").replaceAll(/\$\w+/g, "[^/]+")})$`,
    );
    return checked.some((path) => pattern.test(path)) ? [] : routes;
  });
  assert.deepEqual(missing, [], "Add a { name, who, path } for each to pagesOf in web/test/all-pages.ts.");
});

test("the service worker opens every page of people who are signed in", async () => {
  const paths = allPages
    .filter(({ who }) => who !== null)
    .map(({ path }) => new URL(path, demo.url).pathname);
  assert.deepEqual(
    paths.filter((path) => !isAppPage(path) && path !== "/nowhere"),
    [],
    "Add them to web/src/app/service-worker/app-pages.ts, or the browser shows its own error page offline.",
  );
});

async function lookAt(page: Page, path: string): Promise<void> {
  const troubles: string[] = [];
  const onTrouble = (error: Error) => troubles.push(error.message);
  page.on("pageerror", onTrouble);
  await visitSettled(page, path);
  const filled = await page.locator('.button[data-look="primary"]:visible').allTextContents();
  assert(filled.length <= 1, `Only one button on a page is filled, not these: ${filled.join(", ")}`);
  assert.deepEqual(await findings(page), []);
  const [width, scrolls] = await page.evaluate(() => [
    // Not its box, because screens for practice only have their title for screen readers.
    document.querySelector("h1")?.scrollWidth ?? 0,
    document.documentElement.scrollWidth > document.documentElement.clientWidth,
  ]);
  assert(Number(width) > 40, "the heading is drawn with a font");
  assert.equal(scrolls, false, "the page does not scroll sideways");
  assert.deepEqual(troubles, []);
  page.off("pageerror", onTrouble);
}
