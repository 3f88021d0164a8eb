/** The forum in a real browser: from a question to its endorsed answer, and from a report to its decision. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";
import { follow } from "../navigation/follow.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const phone = { width: 390, height: 844 };
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

test("a student asks anonymously on a phone, a classmate answers, and an instructor endorses it", async () => {
  const asker = await demo.openAs("mira", `/courses/${demo.courseId}/forum`, phone);
  await asker
    .getByRole("main")
    .getByRole("link", { name: say("forum.ask"), exact: true })
    .click();
  const title = "Do I need a tripod?";
  await asker.getByLabel(say("title"), { exact: true }).fill(title);
  await asker.getByLabel(say("ask.body")).fill("My hands shake when I hold the binoculars.");
  await asker.getByText(say("ask.anonymous")).click();
  await press(asker, say("ask.submit"));
  await asker.getByRole("heading", { level: 1, name: title }).waitFor();

  const classmate = await demo.openAs("lena", asker.url());
  await classmate.getByText(say("thread.anonymous")).waitFor();
  await classmate.getByRole("textbox", { name: say("thread.answerLabel") }).fill("Lean on a wall instead.");
  await press(classmate, say("thread.answer"));
  const teacher = await demo.openAs("ines", asker.url());
  await press(teacher, say("thread.endorse"));
  await asker.getByText(say("thread.endorsedBy", { name: "" })).waitFor();
  assert.doesNotMatch(await classmate.getByRole("main").innerText(), /Mira/);
});

test("a student reports a reply, and a moderator hides it from the queue", async () => {
  const student = await demo.openAs("lena", `/courses/${demo.courseId}/forum`, phone);
  await student.getByRole("link", { name: /streetlights/ }).click();
  const rude = student.getByRole("article").filter({ hasText: "look at the forecast" });
  await rude.getByRole("button", { name: say("forum.postMenu") }).click();
  await student.getByRole("menuitem", { name: say("forum.report") }).click();
  await student.getByLabel(say("reporting.note")).fill("This is mean.");
  await press(student, say("reporting.send"));

  const teacher = await demo.openAs("ines", `/courses/${demo.courseId}/moderation`);
  await teacher.getByRole("radio", { name: say("moderation.concern.abuse") }).click();
  const reported = teacher.getByRole("article").filter({ hasText: "This is mean." });
  await reported.getByRole("button", { name: say("moderation.hide") }).click();
  await reported.waitFor({ state: "detached" });
  await student.getByText(say("forum.hiddenReply")).waitFor();
  assert.equal(await rude.count(), 0);
});

test("an instructor sees their own discussion while questions are waiting, and which one is a draft", async () => {
  const { courseId } = demo;
  const title = "Introduce yourself";
  await demo.call("ines", "forum.startDiscussion", { courseId, title, body: "Who are you?" });
  const { assignmentId: activityId } = await demo.call<{ assignmentId: string }>(
    "ines",
    "forum.startDiscussion",
    {
      courseId,
      title: "Two tides",
      body: "Why?",
      grading: { pointsMax: 5 },
    },
  );
  await demo.call("ines", "activities.updateActivity", { activityId, published: false });
  const teacher = await demo.openAs("ines", `/courses/${courseId}/forum`);
  await teacher.getByRole("link", { name: title }).waitFor();
  const row = teacher.getByRole("listitem").filter({ hasText: "Two tides" });
  assert.deepEqual(await row.locator(".badge").allInnerTexts(), [say("forum.draft")]);
  await follow(teacher, `/courses/${courseId}/work`);
  await row.getByText(`${say("new.graded_discussion")} ·`).waitFor();
});

test("a graded discussion has no form of its own, also if its assignment allows files", async () => {
  const { courseId } = demo;
  const discussion = { courseId, title: "Neap tides", body: "When?", grading: { pointsMax: 5 } };
  const { threadId, assignmentId } = await demo.call<{ threadId: string; assignmentId: string }>(
    "ines",
    "forum.startDiscussion",
    discussion,
  );
  await demo.call("ines", "assignments.updateAssignment", { assignmentId, version: 1, filesMax: 2 });
  const page = await demo.openAs("mira", `/courses/${courseId}/assignments/${assignmentId}`, phone);
  await page.getByText(say("submit.noReply")).waitFor();
  await demo.call("mira", "forum.replyToThread", { threadId, body: "At half moon." });
  await page.getByText(say("submit.receipt"), { exact: true }).first().waitFor();
});
