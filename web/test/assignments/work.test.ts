/** The list of work, and what all kinds share: the menu of each, dates and more time. */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { people } from "../../../src/app/demo/school.ts";
import { buildSurvey } from "../../../src/slices/surveys/fixtures.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { dateIn, fillDate } from "../navigation/dates.ts";
import { goToExtra } from "../navigation/go-to.ts";
import { chooseAction } from "../navigation/work-menus.ts";
import { soon } from "../soon.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

async function addCourse(code: string): Promise<string> {
  const course = { code, term: "Spring", title: "Tides", timeZone: "Asia/Tokyo" };
  const { courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course);
  await demo.call("ines", "courses.enrollPerson", { courseId, email: people.mira.email, role: "student" });
  return courseId;
}

test("an instructor shifts dates, gives more time, duplicates, deletes and restores", async () => {
  const courseId = await addCourse("TIDE-2");
  const at = `/courses/${courseId}`;
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId,
    title: "Essay",
    instructions: "",
    pointsMax: 10,
    dueAt: Date.parse("2040-03-05T09:00+09:00"),
    published: true,
  });
  const page = await demo.openAs("ines", `${at}/assignments`);
  await page.waitForURL(`**${at}/work`);

  await goToExtra(page, "changeDates");
  await page.getByText(say("workDates.selectAll")).click();
  await press(page, say("workDates.later"));
  assert.equal(await dateIn(page.getByLabel(say("work.date.dueAt"))), "2040-03-12T09:00");
  await page.getByText(/^Your time: /).waitFor();
  const closes = page.getByLabel(say("work.date.closesAt"));
  await fillDate(closes, "2040-03-01T09:00");
  await press(page, say("workDates.save"));
  await page.locator("[data-date=closesAt] .field-error").waitFor();
  await fillDate(closes, "2040-04-01T09:00");
  await press(page, say("workDates.save"));
  await page.getByText(say("workDates.saved")).waitFor();

  await page.goto(`${at}/activities/${assignmentId}`);
  await page.waitForURL(`**/assignments/${assignmentId}`);
  await chooseAction(page, "Essay", "course.moreTime");
  await press(page, say("extensions.add"));
  await press(page, people.mira.name);
  await page.getByRole("definition").filter({ hasText: "12" }).waitFor();
  await fillDate(page.getByLabel(say("extensions.dueAt")), "2040-03-20T18:00");
  await soon(async () => assert.deepEqual(await findings(page), []));
  await press(page, say("save"));
  const student = await demo.openAs("mira", `${at}/work`);
  const row = student.getByRole("listitem").filter({ hasText: /Essay.*(Mar 20|20 Mar)/ });
  await row.getByText(say("work.extended")).waitFor();

  await page.goto(`${at}/work`);
  await chooseAction(page, "Essay", "work.duplicate");
  await page.getByRole("heading", { level: 1, name: "Essay (copy)" }).waitFor();
  await chooseAction(page, "Essay (copy)", "work.delete");
  await page.waitForURL(`**${at}/work`);
  await press(page, say("undo"));
  await page.getByRole("link", { name: "Essay (copy)" }).waitFor();
  await chooseAction(page, "Essay", "work.delete");
  await row.waitFor({ state: "detached" });
  await goToExtra(page, "deletedWork");
  await press(page, say("work.restoreOne", { title: "Essay" }));
  await row.waitFor();
});

test("on a phone, what is due is on the home page's first screen", async () => {
  const page = await demo.openAs("mira", "/", { width: 390, height: 700 });
  const first = page
    .getByRole("region", { name: say("today.due") })
    .getByRole("link")
    .first();
  assert(((await first.boundingBox())?.y ?? 700) < 450);
});

test("the grader sees a team's names and its total after the late deduction, and a survey warns of too few students", async () => {
  const courseId = await addCourse("TIDE-9");
  await demo.call("ines", "courses.enrollPerson", { courseId, email: people.jonas.email, role: "student" });
  const { groupSetId } = await demo.call<{ groupSetId: string }>("ines", "courses.createGroupSet", {
    courseId,
    name: "Teams",
    groupCount: 1,
  });
  await demo.call("ines", "courses.distributeGroupMembers", { groupSetId, seed: 1 });
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId,
    groupSetId,
    title: "Late essay",
    instructions: "",
    pointsMax: 10,
    dueAt: Date.parse("2020-03-05T09:00Z"),
    latePolicy: "fixed",
    latePercent: 25,
    acceptsText: true,
    published: true,
  });
  await demo.call("mira", "assignments.saveDraft", { assignmentId, version: 0, text: "Two tides." });
  await demo.call("mira", "assignments.submitDraft", { assignmentId, version: 1 });
  const page = await demo.openAs("ines", `/courses/${courseId}/assignments/${assignmentId}/grade`);
  await page.getByRole("textbox", { name: say("grading.points") }).fill("8");
  await page.getByText(say("gradeTotal.beforeLate", { points: 8 })).waitFor();
  assert.equal(
    await page.locator(".grade-total").innerText(),
    say("grading.pointsOf", { points: 6, max: 10 }),
  );
  assert.match(await page.getByRole("heading", { level: 1 }).innerText(), /Jonas.*Mira|Mira.*Jonas/);
  await page.getByText(say("grading.waive")).click();
  await page.getByText(say("grading.lateFree")).waitFor();

  const surveyId = await buildSurvey((name, input) => demo.call("ines", name, input), {
    courseId,
    published: false,
  });
  await page.goto(`/courses/${courseId}/quizzes/surveys/${surveyId}`);
  await press(page, say("work.publish"));
  await page.getByText(say("surveys.smallClass", { number: 2 })).waitFor();
});
