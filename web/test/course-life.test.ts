/** The life of a course in a real browser: archive, reopen, copy to the next term, delete, restore. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { goTo } from "./navigation/go-to.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("an instructor archives a course, reopens it, copies it, throws the copy away and takes it back", async () => {
  const { courseId } = demo;
  const page = await demo.openAs("ines", `/courses/${courseId}`, { width: 1200 });
  page.setDefaultTimeout(15_000);
  const confirm = (name: string) => page.getByRole("alertdialog").getByRole("button", { name }).click();

  await page.locator(".course-places .nav-count").waitFor();
  const tops = await page
    .locator(".tab")
    .evaluateAll((tabs) => tabs.map((tab) => tab.getBoundingClientRect().top));
  assert.equal(new Set(tops).size, 1, "the tabs fit on one line");

  await page.getByRole("link", { name: say("place.settings"), exact: true }).click();
  await page.getByRole("button", { name: say("life.archive") }).click();
  await confirm(say("life.archive"));
  await page.getByText(say("settings.stateArchived")).waitFor();

  // What is offered in an archive is what can be done there: grades go out, past imports are read.
  await page.goto(`/courses/${courseId}/grades`);
  await page.getByRole("button", { name: say("csv.out"), exact: true }).click();
  await page.getByRole("dialog").getByText(say("csv.outText")).waitFor();
  assert.equal(await page.getByText(say("csv.outBack")).count(), 0);
  await page.goto(`/courses/${courseId}/people`);
  await page.getByRole("link", { name: say("memberImport.earlier") }).click();
  await page.getByText(say("memberImport.archived")).waitFor();
  assert.equal(await page.getByRole("heading", { name: say("memberImport.title") }).count(), 0);
  const assignments = await demo.call<{ items: { assignmentId: string; title: string }[] }>(
    "ines",
    "assignments.listAssignments",
    { courseId },
  );
  const graded = assignments.items.find(({ title }) => title === "Measure the Earth")?.assignmentId;
  await page.goto(`/courses/${courseId}/assignments/${graded}/grade`);
  assert(await page.locator(".grade-side form input").first().isDisabled(), "no one can grade");
  await page.goto(`/courses/${courseId}/settings`);

  const student = await demo.openAs("mira", `/courses/${courseId}`);
  await student.getByText(say("ask.archived")).waitFor();
  await goTo(student, "activities");
  await student.getByText("How far is the thumb?").waitFor();
  const states = student.getByRole("listitem").getByText(say("work.state.to_do"), { exact: true });
  assert.equal(await states.count(), 0, "nothing is left to do");
  await page.getByRole("button", { name: say("life.reopen") }).click();
  await page.getByText(say("settings.statePublished")).waitFor();

  await page.getByRole("link", { name: say("copy.title") }).click();
  const dates = page.getByRole("table");
  await dates.getByText("Measure the Earth").first().waitFor();
  for (const which of ["due_at", "starts_at", "ends_at"].map((field) => say(`copy.field.${field}`)))
    await dates.getByRole("cell", { name: which, exact: true }).first().waitFor();
  assert.equal(
    await dates.getByRole("cell", { name: say("copy.field.other"), exact: true }).count(),
    0,
    "every date says which",
  );
  // The error appears at the code, but changing the term fixes it too.
  await page.getByLabel(say("terms.filter")).fill("Autumn 2026");
  await page.getByRole("button", { name: say("copy.title") }).click();
  await page.getByText("Choose another code or term.").waitFor();
  await page.getByLabel(say("terms.filter")).fill("Autumn 2027");
  await page.getByRole("button", { name: say("copy.title") }).click();
  await page.getByText(say("copy.doneTitle")).waitFor();
  await page.getByRole("link", { name: say("copy.open") }).click();
  await page.getByText(say("life.draftTitle")).waitFor();
  assert(!page.url().includes(courseId));
  await page.getByText("Light as a messenger").first().waitFor();

  await page.getByRole("link", { name: say("place.settings"), exact: true }).click();
  await page.getByRole("button", { name: say("life.trash") }).click();
  await confirm(say("life.trash"));
  await page.getByRole("heading", { name: say("courses.trash") }).waitFor();
  await page.getByRole("button", { name: "Restore: Measuring the Sky" }).click();
  await page.getByText(say("life.draftTitle")).waitFor();
});
