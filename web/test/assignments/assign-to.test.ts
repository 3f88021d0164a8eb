/** Dates for sections, in a real browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { people } from "../../../src/app/demo/school.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { openDemo } from "../demo.ts";
import { dateIn, fillDate } from "../navigation/dates.ts";
import { publish } from "../navigation/work-menus.ts";
import { soon } from "../soon.ts";

test("an instructor sets dates by section, reuses them a week later, and announces to one student", async (t) => {
  const demo = await openDemo();
  t.after(() => demo.close());
  const { courseId } = demo;
  for (let lab = 1; lab <= 10; lab++)
    await demo.call("ines", "courses.createSection", { courseId, name: `Lab ${lab}` });
  const at = `/courses/${courseId}`;
  const page = await demo.openAs("ines", `${at}/work#assignment`);
  const press = (name: string) => page.getByRole("button", { name }).last().click();
  const due = page.getByRole("group", { name: "Lab 2" }).getByLabel(say("assign.dueAt"));
  const mainDue = page.locator("[name=dueAt]");
  async function begin(title: string) {
    await page.getByRole("dialog").getByLabel(say("title"), { exact: true }).fill(title);
    await page.keyboard.press("Enter");
    await page.getByText(say("assign.mode.dates")).click();
  }

  await begin("First lab report");
  await fillDate(mainDue, "2040-03-05T09:00");
  await fillDate(due, "2040-03-06T17:00");
  await page.reload();
  await soon(async () => assert.equal(await dateIn(due), "2040-03-06T17:00"));
  await soon(async () => assert.deepEqual(await findings(page), []));
  await publish(page);
  await page
    .getByRole("definition")
    .filter({ hasText: /Lab 2.*Mar 6|Lab 2.*6 Mar/ })
    .waitFor();

  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto(`${at}/work#assignment`);
  await begin("Second lab report");
  await press(say("assign.copyFrom"));
  await page.getByRole("option", { name: "First lab report" }).click();
  await soon(async () => assert.equal(await dateIn(due), "2040-03-06T17:00"));
  await press(say("assign.later"));
  assert.equal(await dateIn(due), "2040-03-13T17:00");
  assert.equal(await dateIn(mainDue), "2040-03-12T09:00");
  await page.reload();
  await soon(async () => assert.equal(await dateIn(mainDue), "2040-03-12T09:00"));
  await publish(page);
  await page.getByRole("definition").filter({ hasText: "Lab 2" }).waitFor();
  await page.reload();
  assert.equal(await dateIn(mainDue), "2040-03-12T09:00");

  const editPath = page.url();
  await page.goto(`${at}/work/dates`);
  await page.getByText("Second lab report").click();
  await press(say("workDates.later"));
  await press(say("workDates.save"));
  await page.getByText(say("workDates.saved")).waitFor();
  await page.goto(editPath);
  assert.equal(await dateIn(due), "2040-03-20T17:00");
  assert.equal(await dateIn(mainDue), "2040-03-19T09:00");

  await page.goto(`${at}/announcements`);
  await press(say("announcements.post"));
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(say("announcements.title"), { exact: true }).fill("Bring your goggles");
  await dialog.getByText(say("assign.mode.some")).click();
  await press(say("announcements.post"));
  await dialog.getByText("Choose at least one section or student.").waitFor();
  await dialog.getByLabel(say("assign.addStudent")).fill(people.mira.name);
  await press(people.mira.name);
  await press(say("announcements.post"));
  await page.getByRole("definition").filter({ hasText: people.mira.name }).waitFor();
});
