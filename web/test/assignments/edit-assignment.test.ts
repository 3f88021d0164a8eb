/** Setting up an assignment, in a real browser. */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";
import { chooseNew, openTab, publish } from "../navigation/work-menus.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

interface Saved {
  readonly title: string;
  readonly state: string;
  readonly pointsMax: number;
  readonly attachments: readonly unknown[];
}

test("an assignment is published with a file and a 3 × 4 rubric, and edits keep other people's", async () => {
  const page = await demo.openAs("ines", `/courses/${demo.courseId}/work`);
  const press = (key: string) => page.getByRole("button", { name: say(key), exact: true }).click();
  await chooseNew(page, "assignment");
  await page.getByLabel(say("title"), { exact: true }).fill("Why is the sky blue?");
  await press("newWork.create");
  await page
    .locator('main input[type="file"]')
    .last()
    .setInputFiles({ name: "sheet.md", mimeType: "text/markdown", buffer: Buffer.from("# Sheet\n") });
  await page.getByRole("button", { name: say("attach.remove", { file: "sheet.md" }) }).waitFor();
  await openTab(page, "rubric.title");
  await press("rubric.template.essay");
  await page.reload();
  await page.getByText(say("draft.restored")).waitFor();
  await publish(page);

  const assignmentId = page.url().split("/").at(-2);
  const saved = () => demo.call<Saved>("ines", "assignments.getAssignment", { assignmentId });
  const { state, attachments } = await saved();
  assert.deepEqual([state, attachments.length], ["published", 1]);
  const { rubric } = await demo.call<{ rubric: { criteria: { levels: unknown[] }[] } }>(
    "lena",
    "assignments.getRubric",
    { assignmentId },
  );
  assert.deepEqual(
    rubric.criteria.map(({ levels }) => levels.length),
    [4, 4, 4],
  );

  const best = page.getByLabel(say("rubric.pointsFor", { name: say("rubric.level", { number: 1 }) }));
  await best.first().fill("44");
  await page.getByText(say("rubric.takesPoints", { best: 110 })).click();
  await press("rubric.save");
  await page.locator(".page-head").getByText("110 points").waitFor();
  await openTab(page, "work.section.details");
  await page.getByText(say("assignments.moreOptions")).click();
  await page.getByLabel(say("assignments.attemptsMax")).fill("2");
  const { version } = await demo.call<{ version: number }>("tomas", "assignments.getAssignment", {
    assignmentId,
  });
  await demo.call("tomas", "assignments.updateAssignment", { assignmentId, version, title: "Blue skies" });
  await press("save");
  await page.getByRole("heading", { level: 1, name: "Blue skies" }).waitFor();
  await page.getByText(say("assignments.saved", { title: "Why is the sky blue?" })).waitFor();
  assert.partialDeepStrictEqual(await saved(), {
    title: "Blue skies",
    state: "published",
    pointsMax: 110,
    attemptsMax: 2,
  });

  // Tests that come after the rubric add their points to it.
  const program = { language: "python", tests: [{ name: "Sky", input: "", expected: "blue", points: 80 }] };
  await demo.call("ines", "autograders.setTests", { assignmentId, version: 0, program });
  await openTab(page, "assignments.tests");
  await page.getByRole("button", { name: say("tests.matchPoints", { points: 190 }) }).click();
  await page.getByText(say("tests.withRubric")).waitFor({ state: "detached" });
  assert.equal((await saved()).pointsMax, 190);
});

test("what an assistant may not change doesn't come back as a draft", async () => {
  const { courseId } = demo;
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId,
    title: "Tides",
    pointsMax: 10,
    acceptsText: true,
    published: true,
  });
  const { version } = await demo.call<{ version: number }>("lena", "assignments.saveDraft", {
    assignmentId,
    text: "The moon",
    version: 0,
  });
  await demo.call("lena", "assignments.submitDraft", { assignmentId, version });
  const page = await demo.openAs("tomas", `/courses/${courseId}/assignments/${assignmentId}/settings`);
  await page.getByText(say("assistantLimits.assignment")).waitFor();
  const points = page.getByLabel(say("assignments.points"));
  await points.fill("20");
  await points.press("Enter");
  await page.getByText(say("error.forbidden")).waitFor();
  await page.reload();
  await points.waitFor();
  assert.equal(await page.getByText(say("draft.restored")).count(), 0);
});
