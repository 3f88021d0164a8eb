/** Filling a course, arranging it and reading through it, in a real browser. */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { openTab, publish } from "../navigation/work-menus.ts";
import { soon } from "../soon.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });

/** Waits until the module lists exactly these titles, in this order. */
async function lists(page: Page, module: string, titles: readonly string[]): Promise<void> {
  await page.waitForFunction(
    ([name, wanted]) =>
      [...document.querySelectorAll(`ul[aria-label="${name}"] .item-title`)]
        .map(({ textContent }) => textContent)
        .join() === wanted,
    [module, titles.join()],
  );
}

test("a course with 2 modules, 12 published files and an assignment with a 3 × 4 rubric takes at most 21 clicks", async (t) => {
  const page = await demo.openAs("ines", "/");
  // The page counts, so that no click can be left out.
  await page.evaluate(`window.clicks = 0; addEventListener("pointerdown", () => clicks++, true)`);
  const dialog = page.getByRole("dialog");
  await page.getByRole("link", { name: say("home.allCourses") }).click();
  await button(page, say("courses.create")).click();
  await dialog.getByLabel(say("title"), { exact: true }).fill("Python");
  await dialog.getByLabel(say("courses.code")).fill("PY-1");
  await button(dialog, say("courses.create")).click();

  const titlesOf = (module: string) => [1, 2, 3, 4, 5, 6].map((number) => `${module}, part ${number}`);
  const modules = ["Decisions", "Loops"];
  for (const title of modules) {
    await button(page, say("add.module")).click();
    await dialog.getByLabel(say("title"), { exact: true }).fill(title);
    await button(dialog, say("add.create")).click();
    await button(page, say("add.to", { title })).click();
    const choosing = page.waitForEvent("filechooser");
    await page.getByRole("menuitem", { name: say("add.files") }).click();
    await (await choosing).setFiles(
      titlesOf(title).map((name) => ({
        name: `${name}.md`,
        mimeType: "text/markdown",
        buffer: Buffer.from("# A heading\n\nSome text.\n"),
      })),
    );
    await lists(page, title, titlesOf(title));
    await button(page, say("materials.publishAll", { count: 6 })).click();
    await page.getByText(say("materials.draft")).first().waitFor({ state: "detached" });
  }

  await button(page, say("add.to", { title: "Loops" })).click();
  await page.getByRole("menuitem", { name: say("add.assignment") }).click();
  await page.getByLabel(say("title"), { exact: true }).fill("Count down");
  await page.keyboard.press("Enter");
  await openTab(page, "rubric.title");
  await button(page, say("rubric.template.essay")).click();
  await publish(page);
  await page.goBack();
  await page.goBack();
  await lists(page, "Loops", [...titlesOf("Loops"), "Count down"]);

  // "Open" in the system's file dialog is a click too.
  const clicks = (await page.evaluate<number>("clicks")) + modules.length;
  t.diagnostic(`${clicks} clicks`);
  // One of them confirms what Publish says about the assignment.
  assert(clicks > 10 && clicks <= 21, `${clicks} clicks`);
  const courseId = page.url().split("/").at(-1);
  type Listed = { items: { state: string; assignmentId: string }[] };
  const materials = await demo.call<Listed>("ines", "materials.getCourseContents", { courseId });
  const assignments = await demo.call<Listed>("ines", "assignments.listAssignments", { courseId });
  const states = [...materials.items, ...assignments.items].map(({ state }) => state);
  assert.deepEqual(states, Array(13).fill("published"));
  const { rubric } = await demo.call<{ rubric: { criteria: { levels: unknown[] }[] } }>(
    "ines",
    "assignments.getRubric",
    { assignmentId: assignments.items[0]?.assignmentId },
  );
  assert.deepEqual(
    rubric.criteria.map(({ levels }) => levels.length),
    [4, 4, 4],
  );
});

test("items move by mouse and by keyboard, alone and together, and the reader follows their order", async () => {
  const course = { code: "ABC-1", term: "Autumn", title: "Letters" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  for (const [title, pages] of Object.entries({ One: ["A", "B", "C"], Two: ["D"] })) {
    const { moduleId } = await demo.call<{ moduleId: string }>("ines", "courses.createModule", {
      courseId,
      title,
    });
    const text = `## Start\n\n${"Text.\n\n".repeat(60)}## End`;
    for (const each of pages)
      await demo.call("ines", "materials.createPage", { courseId, moduleId, title: each, text });
  }
  const page = await demo.openAs("ines", `/courses/${courseId}`);
  const handle = (title: string) => button(page, say("materials.drag", { title }));
  const checkbox = (title: string) => page.getByLabel(say("materials.select", { title }), { exact: true });
  const row = (title: string) => page.getByRole("listitem").filter({ has: handle(title) });

  await checkbox("A").click();
  await checkbox("B").click({ modifiers: ["Shift"] });
  assert.deepEqual(await findings(page), []);
  await row("A").dragTo(row("D"), { targetPosition: { x: 300, y: 5 } });
  await lists(page, "Two", ["A", "B", "D"]);
  await button(page, say("undo")).click();
  await lists(page, "One", ["A", "B", "C"]);
  await button(page, say("materials.publish")).click();
  await page.getByText(say("materials.published", { count: 2 })).waitFor();
  await button(page, say("selection.clear")).click();

  await handle("C").press("ArrowDown");
  await lists(page, "Two", ["C", "D"]);
  await handle("C").and(page.locator(":focus")).press("Enter");
  await button(page.getByRole("dialog"), "One").press("Enter");
  await lists(page, "One", ["A", "B", "C"]);
  await handle("C").and(page.locator(":focus")).press("ArrowUp");
  await lists(page, "One", ["A", "C", "B"]);

  await page.reload();
  await page.getByRole("link", { name: "B", exact: true }).click();
  await page.getByRole("link", { name: `${say("reader.previousItem")} C` }).waitFor();
  await button(page, say("reader.outline")).click();
  await page.getByRole("link", { name: `${say("reader.nextItem")} D` }).click();
  await page.getByRole("heading", { level: 1, name: "D" }).waitFor();
  await page.getByRole("link", { name: "End", exact: true }).click();
  await page.waitForFunction(() => (document.querySelector(".reader-body")?.scrollTop ?? 0) > 500);
  assert.deepEqual(await findings(page), []);
});

test("selecting, removing and stepping show students nothing by accident, and only changed pages load again", async () => {
  const course = { code: "ABC-2", term: "Autumn", title: "Exams" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  const call = (name: string, input: object) =>
    demo.call<Record<"moduleId" | "materialId" | "assignmentId" | "version", string>>("ines", name, input);
  const addModule = async (title: string, published = true) =>
    (await call("courses.createModule", { courseId, title, published })).moduleId;
  const addLink = (moduleId: string, title: string) =>
    call("materials.addLink", { courseId, moduleId, title, url: "https://example.org" });
  const first = await addModule("First");
  const closed = await addModule("Closed");
  const last = await addModule("Last");
  const draft = await addModule("Finals", false);
  await addLink(first, "Notes");
  for (let number = 0; number < 100; number++) await addLink(closed, `Link ${number}`);
  const { materialId, version } = await addLink(last, "Solutions");
  await call("materials.setMaterialRelease", { materialId, version, publishAt: Date.now() + 86_400_000 });
  const exam = { courseId, title: "Exam", pointsMax: 10, published: true };
  const { assignmentId } = await call("assignments.createAssignment", exam);
  await call("materials.placeAssignment", { courseId, assignmentId, moduleId: draft });

  const page = await demo.openAs("ines", `/courses/${courseId}`);
  const checkbox = (title: string) => page.getByLabel(say("materials.select", { title }), { exact: true });
  await page.getByText(say("module.count", { count: 103 })).waitFor();
  for (const title of ["First", "Last", "Finals"]) await button(page, title).click();
  await checkbox("Notes").click();
  await checkbox("Solutions").click({ modifiers: ["Shift"] });
  await page.getByText(say("selection.count", { count: 2 })).waitFor();
  let loads = 0;
  page.on("request", (request) => request.url().includes("get-course-contents") && loads++);
  await button(page, say("materials.publish")).click();
  await page.getByText(say("materials.staysScheduled", { count: 1, title: "Solutions" })).waitFor();
  await button(page, say("materials.unpublish")).waitFor();
  assert.equal(loads, 1);
  await button(page, say("selection.clear")).click();

  await button(page, say("materials.drag", { title: "Exam" })).press("ArrowUp");
  await page.getByText(say("materials.stepWouldShow", { title: "Exam" })).waitFor();
  await checkbox("Exam").click();
  await button(page, say("remove")).click();
  await page.getByText(say("materials.takenOut", { title: "Exam" })).waitFor();
  const { state } = await demo.call<{ state: string }>("ines", "assignments.getAssignment", { assignmentId });
  assert.equal(state, "draft");
});

test("uploads continue while the instructor is on another page", async () => {
  const course = { code: "UP-1", term: "Autumn", title: "Uploads" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  const page = await demo.openAs("ines", `/courses/${courseId}`);
  const hasLeft = Promise.withResolvers<void>();
  await page.route("**/api/v1/uploads", (route) => hasLeft.promise.then(() => route.continue()));
  const choosing = page.waitForEvent("filechooser");
  await button(page, say("folder.chooseFiles")).click();
  await (await choosing).setFiles(
    ["One", "Two"].map((name) => ({
      name: `${name}.md`,
      mimeType: "text/markdown",
      buffer: Buffer.from(name),
    })),
  );
  await button(page, say("folder.accept", { count: 2 })).click();
  await page.locator(`main a[href="/courses/${courseId}/home"]`).click();
  await page.getByText(say("firstSteps.title")).waitFor();
  hasLeft.resolve();
  await page.goBack();
  await lists(page, say("materials.list"), ["One", "Two"]);
});

test("a page that has been open since before an upgrade loads the new code, and keeps what was typed", async () => {
  const page = await demo.openAs("mira", `/courses/${demo.courseId}/forum/new`);
  const title = page.getByLabel(say("title"), { exact: true });
  await title.fill("Why is it dark at night?");
  await page.getByRole("toolbar").waitFor();
  // The files of the old release are gone. A reload gets the names of the new ones.
  let reloads = 0;
  page.on("request", (request) => request.isNavigationRequest() && reloads++);
  await page.route("**/assets/*.js", (route) =>
    reloads === 0 ? route.fulfill({ status: 404 }) : route.continue(),
  );
  await page.getByRole("link", { name: say("place.content"), exact: true }).click();
  await page.getByRole("link", { name: "Orion" }).waitFor();
  assert.equal(reloads, 1);
  await page.goBack();
  await soon(async () => assert.equal(await title.inputValue(), "Why is it dark at night?"));
});

test("a material waits until required work has closed, unless the instructor chooses otherwise", async () => {
  const course = { code: "KEY-1", term: "Autumn", title: "Keys" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  await demo.call("ines", "assignments.createAssignment", { courseId, title: "Essay", pointsMax: 10 });
  const { materialId } = await demo.call<{ materialId: string }>("ines", "materials.createPage", {
    courseId,
    title: "Key",
  });
  const page = await demo.openAs("ines", `/courses/${courseId}`);
  const dialog = page.getByRole("dialog", { name: say("release.title") });
  for (const [choice, hint, kind] of [
    [say("release.overFirst", { title: "Essay" }), say("release.closedHint"), "work_over"],
    [say("release.opensOnSubmit"), say("release.earlyHint"), "assignment"],
  ] as const) {
    await button(page, say("actionsFor", { name: "Key" })).click();
    await page.getByRole("menuitem", { name: say("release.action") }).click();
    await dialog.getByText(choice).click();
    await dialog.getByText(hint).waitFor();
    await button(dialog, say("save")).click();
    await dialog.waitFor({ state: "hidden" });
    await page.getByText(say("release.afterFact", { count: 1 })).waitFor();
    const state = kind === "work_over" ? "visible" : "hidden";
    await page.getByText(say("release.lockedWithoutEnd", { title: "Essay" })).waitFor({ state });
    const material = await demo.call("ines", "materials.getMaterial", { materialId });
    assert.partialDeepStrictEqual(material, { release: { after: [{ kind }] } });
  }
});
