/** Materials in a real browser: every kind sent and read, rules and their reasons, the preview, captions, two writers. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { placeAddress } from "../../src/shared/place-address.ts";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { goTo } from "./navigation/go-to.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const content = join(import.meta.dirname, "../../src/app/demo/content/sky");
const fileOf = async (name: string, mimeType: string, as = name) => ({
  name: as,
  mimeType,
  buffer: await readFile(join(content, name)),
});

async function courseAt(): Promise<string> {
  return `/courses/${demo.courseId}`;
}

const rowOf = (page: Page, title: string) => page.getByRole("listitem").filter({ hasText: title });

async function choose(page: Page, title: string, action: string): Promise<void> {
  await page.getByRole("button", { name: `Actions for ${title}`, exact: true }).click();
  await page.getByRole("menuitem", { name: action, exact: true }).click();
}

test("a teacher sends each kind, sets rules, places an assignment, moves and takes back; a student reads", async () => {
  const at = await courseAt();
  const teacher = await demo.openAs("ines", at);
  teacher.setDefaultTimeout(30_000);
  const files = await Promise.all([
    fileOf("05-writing-your-report.docx", "", "Report guide.docx"),
    fileOf("07-shadow-lengths.xlsx", "", "Old lengths.xlsx"),
    fileOf("04-orion.png", "image/png", "Hunter.png"),
    fileOf("08-a-shadow-through-the-day.webm", "video/webm", "Shadow film.webm"),
    fileOf("02-light-as-a-messenger.pdf", "application/pdf", "Light again.pdf"),
    fileOf("06-five-questions-to-a-star.pptx", "", "Star slides.pptx"),
  ]);
  await teacher.locator('input[type="file"]').first().setInputFiles(files);
  await teacher.getByText(say("document.slidesUploaded")).waitFor();
  for (const title of ["Report guide", "Old lengths", "Hunter", "Shadow film", "Light again"]) {
    await rowOf(teacher, title).getByText(say("materials.draft")).first().waitFor();
    await rowOf(teacher, title).getByRole("switch").press("Space");
    await rowOf(teacher, title).getByText(say("materials.draft")).waitFor({ state: "detached" });
  }

  // A rule: after another one, and for one group only.
  await choose(teacher, "Old lengths", say("release.action"));
  const dialog = teacher.getByRole("dialog");
  await dialog.getByText(say("release.readFirst", { title: "Report guide" })).click();
  await dialog.getByRole("button", { name: say("save") }).click();
  await rowOf(teacher, "Old lengths")
    .getByText(say("release.afterFact", { count: 1 }))
    .waitFor();
  await choose(teacher, "Hunter", say("release.action"));
  await dialog
    .getByText(/^Lab groups/)
    .first()
    .click();
  await dialog.getByRole("button", { name: say("save") }).click();
  await rowOf(teacher, "Hunter")
    .getByText(say("release.groupsFact", { count: 1 }))
    .waitFor();

  // Captions, refused where they are none, then taken.
  await choose(teacher, "Shadow film", say("captions.action"));
  await dialog.locator('input[type="file"]').setInputFiles({
    name: "not.vtt",
    mimeType: "text/vtt",
    buffer: Buffer.from("hello"),
  });
  await dialog.getByText(/WEBVTT/).waitFor();
  await dialog.getByRole("textbox", { name: say("captions.language") }).fill("en");
  await dialog
    .locator('input[type="file"]')
    .setInputFiles(await fileOf("08-a-shadow-through-the-day.en.vtt", "text/vtt"));
  await dialog
    .getByRole("list", { name: say("captions.action") })
    .getByText("English")
    .waitFor();
  await dialog.getByRole("button", { name: say("close") }).click();

  // Remove an assignment, add the quiz and then the assignment again, move it up with the keyboard, and undo the move.
  await choose(teacher, "Measure the Earth", say("materials.takeOut"));
  await rowOf(teacher, "Measure the Earth").waitFor({ state: "detached" });
  await teacher.getByRole("button", { name: say("add.to", { title: "Measuring with a stick" }) }).click();
  await teacher.getByRole("menuitem", { name: say("place.open") }).click();
  for (const title of ["Stars and planets", "Measure the Earth"]) {
    const add = dialog.getByRole("button", { name: say("place.one", { title }) });
    await add.click();
    await add.waitFor({ state: "detached" });
  }
  await dialog.getByRole("button", { name: say("close") }).click();
  const module = teacher.getByRole("list", { name: "Measuring with a stick" }).getByRole("listitem");
  const titles = async () =>
    (await module.locator(".item-title").allTextContents()).map((title) => title.trim());
  assert.equal((await titles()).at(-1), "Measure the Earth");
  await rowOf(teacher, "Measure the Earth").getByRole("link").first().focus();
  await teacher.keyboard.press("Alt+ArrowUp");
  await teacher.getByText(say("materials.moved", { count: 1, title: "Measure the Earth" })).waitFor();
  await teacher.waitForFunction(() => {
    const list = document.querySelector('ul[aria-label="Measuring with a stick"]');
    return !list?.lastElementChild?.textContent?.includes("Measure the Earth");
  });
  await teacher
    .getByRole("button", { name: say("draft.undo") })
    .last()
    .click();
  await teacher.waitForFunction(() => {
    const list = document.querySelector('ul[aria-label="Measuring with a stick"]');
    return list?.lastElementChild?.textContent?.includes("Measure the Earth");
  });

  const student = await demo.openAs("mira", at);
  student.setDefaultTimeout(30_000);
  await rowOf(student, "Old lengths").getByText(say("lock.afterMaterial")).waitFor();
  assert.equal(await student.getByText("How fast is a star?").count(), 0, "a draft module is hidden");
  await student.getByRole("link", { name: "Report guide" }).first().click();
  await student.getByRole("heading", { name: "What goes in" }).waitFor();
  await student.getByRole("cell", { name: "Shadow (cm)" }).waitFor();
  await student.getByRole("img", { name: /constellation of Orion/ }).scrollIntoViewIfNeeded();
  await student.getByText("Name everybody who helped you.").scrollIntoViewIfNeeded();
  await student.getByRole("button", { name: say("reader.read"), exact: true }).waitFor();
  await student.goto(at);
  await student.getByRole("link", { name: "Old lengths" }).first().click();
  await student.getByRole("cell", { name: "2026-09-21" }).first().waitFor();
  await student.goto(at);
  await student.getByRole("link", { name: "Shadow film" }).first().click();
  await student.waitForFunction(() => {
    const video = document.querySelector("video");
    return (video?.readyState ?? 0) > 0 && video?.textTracks.length === 1;
  });
  await student.getByRole("region", { name: "Shadow film" }).first().focus();
  await student.keyboard.press("ArrowRight");
  await student.waitForFunction(() => (document.querySelector("video")?.currentTime ?? 0) >= 4.9);
  await goTo(student, "contents");
  await rowOf(student, "Shadow film")
    .getByText(say("materials.atTime", { time: "0:05" }))
    .waitFor();

  await student.getByRole("button", { name: say("materials.more") }).click();
  await student.getByRole("menuitem", { name: say("zip.open") }).click();
  const downloading = student.waitForEvent("download");
  await student
    .getByRole("dialog")
    .getByRole("button", { name: say("reader.download") })
    .click();
  assert.match((await downloading).suggestedFilename(), /^SKY-101.*\.zip$/);

  await teacher.goto(`${at}/reading`);
  const readers = teacher.getByRole("list", { name: say("readers.byMaterial") });
  await readers
    .getByRole("listitem")
    .filter({ hasText: "Report guide" })
    .getByText(/\b1 of/)
    .waitFor();
});

/** Waits until a highlight with these words can be seen, and returns its text. */
async function highlighted(page: Page, words: string): Promise<string> {
  const found = await page.waitForFunction((sought) => {
    const [range] = CSS.highlights.get("cited") ?? [];
    if (!(range instanceof Range) || !String(range).includes(sought)) return "";
    const { top, bottom } = range.getBoundingClientRect();
    return top > 0 && bottom < innerHeight ? String(range) : "";
  }, words);
  return found.jsonValue();
}

test("a citation opens a PDF, a page and a recording at its quote, also if the material is open", async () => {
  const at = await courseAt();
  const courseId = at.replace("/courses/", "");
  const pathOf = async (text: string, place: string) => {
    type Found = { items: { path: string; places: { place: string }[] }[] };
    const { items } = await demo.call<Found>("mira", "search.search", { courseId, text, wait: true });
    return items.find(({ places }) => places.some((each) => each.place === place))?.path ?? assert.fail(text);
  };
  const pdf = await pathOf("stadia proportion", "page=2");
  const page = await demo.openAs("mira", placeAddress(pdf, "page=2", "From here it is a proportion."));
  const follow = (address: string) => page.evaluate((to) => history.pushState(null, "", to), address);
  assert.equal(await highlighted(page, "proportion"), "From here it is a proportion.");
  for (let time = 1; time <= 2; time++) {
    await page.keyboard.press("Shift");
    await page.locator(".pdf-desk").evaluate((desk) => desk.scrollTo(0, desk.scrollHeight));
    await follow(placeAddress(pdf, "page=1", "So the angle cannot come from the rays."));
    await highlighted(page, "cannot");
  }

  const text = `# Tides\n\n${"Water.\n\n".repeat(60)}The pull is $\\frac{m}{r^2}$ at **syzygy**.\n\n![Spy](https://example.org/a.png)`;
  await demo.call("ines", "materials.createPage", { courseId, title: "Tides", text, published: true });
  await follow(
    placeAddress(await pathOf("syzygy", "heading=1"), "heading=1", "The pull is $\\frac{m}{r^2}$ at syzygy."),
  );
  await page.locator("mfrac").waitFor();
  assert.match(await highlighted(page, "syzygy"), /^The pull/);
  assert.equal(await page.locator(".markdown img").count(), 0);

  await follow(
    placeAddress(await pathOf("climbs shorter turns", "time=0"), "time=3", "At noon it is shortest."),
  );
  await highlighted(page, "noon");
  await page.waitForFunction(() => document.querySelector("video")?.currentTime === 3);
});

test("the text of an office document is found, and opens at its heading", async () => {
  const page = await demo.openAs("mira", "/search?q=parallax");
  page.setDefaultTimeout(30_000);
  const found = page.getByRole("link", { name: "Slide 2 · How far: parallax" });
  // Files are read into the index one after the other.
  for (let tries = 0; tries < 30 && (await found.count()) === 0; tries++) {
    await page.waitForTimeout(1_000);
    await page.reload();
    await page.waitForLoadState("networkidle");
  }
  await found.click();
  await page.waitForFunction(() => document.activeElement?.id === "slide=2");
  assert.match(await highlighted(page, "parallax"), /Half the shift/);
});

test("a teacher previews the course as a student, reading only, and comes back to the same page", async () => {
  const at = await courseAt();
  const page = await demo.openAs("ines", at);
  page.setDefaultTimeout(30_000);
  await page.getByRole("heading", { name: "How fast is a star?" }).waitFor();
  await page.getByRole("button", { name: say("preview.begin") }).click();
  const banner = page.getByRole("region", { name: say("view.previewTitle") });
  await banner.waitFor();
  await rowOf(page, "Writing your report").getByText(say("lock.afterMaterial")).waitFor();
  assert.equal(await page.getByRole("heading", { name: "How fast is a star?" }).count(), 0);
  assert.equal(await page.getByRole("button", { name: say("add.module") }).count(), 0);
  await goTo(page, "activities");
  await page.getByRole("link", { name: "How far is the thumb?" }).click();
  await page.getByRole("heading", { level: 1, name: "How far is the thumb?" }).waitFor();
  await banner.waitFor();
  await page.goto(at);
  await page.getByRole("link", { name: "Five questions to a star" }).click();
  await page.getByRole("heading", { name: "2. How far: parallax" }).waitFor();
  await banner.getByRole("button", { name: say("view.endPreview") }).click();
  await banner.waitFor({ state: "detached" });
  await page.getByRole("heading", { name: "2. How far: parallax" }).waitFor();
});

test("two write one page: the second sees what changed, and keeps both", async () => {
  const at = await courseAt();
  const { materialId } = await demo.call<{ materialId: string }>("ines", "materials.createPage", {
    courseId: at.split("/").at(-1),
    title: "What to bring",
    text: "A stick.\n\nA ruler.\n\nA friend.\n",
    published: true,
  });
  const path = `${at}/materials/${materialId}/edit`;
  const [ines, tomas] = await Promise.all([demo.openAs("ines", path), demo.openAs("tomas", path)]);
  const text = (page: Page) => page.getByRole("textbox", { name: say("kind.text") });
  for (const page of [ines, tomas]) {
    page.setDefaultTimeout(30_000);
    await text(page).waitFor();
  }
  await text(ines).getByText("A stick.").fill("A stick of one metre.");
  await ines.getByRole("button", { name: say("page.save") }).click();
  await ines.waitForURL(new RegExp(`${materialId}$`));
  await text(tomas).getByText("A friend.").fill("A friend, and a hat.");
  await tomas.getByRole("button", { name: say("page.save") }).click();
  await tomas.getByText(say("page.conflict")).waitFor();
  await tomas.getByRole("button", { name: say("page.takeBoth") }).click();
  await tomas.getByRole("button", { name: say("page.save") }).click();
  await tomas.waitForURL(new RegExp(`${materialId}$`));
  await tomas.locator("article p").getByText("A stick of one metre.").waitFor();
  await tomas.locator("article p").getByText("A friend, and a hat.").waitFor();

  // An image needs a description before it can be inserted.
  await ines.goto(path);
  await ines.getByRole("button", { name: say("editor.tool.image") }).click();
  await ines.locator('input[type="file"]').setInputFiles(await fileOf("04-orion.png", "image/png"));
  await ines.getByRole("dialog").getByLabel(say("description"), { exact: true }).fill("Orion in winter");
  await ines
    .getByRole("dialog")
    .getByRole("button", { name: say("editor.insert") })
    .click();
  await text(ines).getByRole("img", { name: "Orion in winter" }).waitFor();
});

test("a replaced revision is withdrawn: who cited it reads the current one", async () => {
  const at = await courseAt();
  const page = await demo.call<{ materialId: string }>("ines", "materials.createPage", {
    ...{ courseId: at.split("/").at(-1), title: "Riddle", text: "The answer is nine.", published: true },
  });
  const { materialId } = page;
  await demo.call("ines", "materials.savePage", { materialId, baseRevision: 1, text: "How many planets?" });
  const cited = `${at}/materials/${materialId}?revision=1`;
  const student = await demo.openAs("mira", cited);
  await student.getByText("The answer is nine.").waitFor();

  const teacher = await demo.openAs("ines", at);
  await choose(teacher, "Riddle", say("history.action"));
  const dialog = teacher.getByRole("dialog");
  await dialog.getByRole("button", { name: say("history.withdraw"), exact: true }).click();
  await dialog.getByText(say("history.withdrawn"), { exact: true }).waitFor();
  await dialog.getByRole("button", { name: say("history.giveBack") }).waitFor();

  await student.reload();
  await student.getByText("How many planets?").waitFor();
  assert.equal(await student.getByText("The answer is nine.").count(), 0);
  await student.getByText(say("revision.gone")).waitFor();
});
