/** A roll call and an anonymous survey, with the instructor on a desktop and a student on a phone. */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { people } from "../../../src/app/demo/school.ts";
import { say } from "../app-text.ts";
import { type Demo, demoPassword, openDemo } from "../demo.ts";
import { chooseNew, openTab, publish } from "../navigation/work-menus.ts";
import { beginJourney, button, choose, desktop, phone } from "./class-journey.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo.close());

test("a student signs in, finds the scanned code expired and types the next, and the host taps the rest", async () => {
  const { host, student, look, problems } = beginJourney(
    await demo.openAs("ines", `/courses/${demo.courseId}/live-classes`, desktop),
    await demo.tabOf(null, phone),
  );
  await button(host, "live-classes.grading").click();
  await host.getByLabel(say("live-classes.grading.points")).fill("10");
  await button(host, "save").click();
  await button(host, "live-classes.new").click();
  await host.getByLabel(say("title")).fill("Lab");
  await choose(host, say("live-classes.where.room"));
  await look(host, "roll-call-form");
  await button(host, "live-classes.schedule").click();
  await button(host, "live-classes.code.show").click();
  const code = host.locator(".roll-call-code");
  const first = await code.innerText();
  await look(host, "roll-call-code");

  await student.goto(`${host.url()}?code=000000`);
  await student.locator("[name=email]").fill(people.mira.email);
  await student.locator("[name=password]").fill(demoPassword);
  await student.keyboard.press("Enter");
  await student.getByText("has expired").waitFor();
  await look(student, "roll-call-expired");
  await student
    .getByLabel(say("live-classes.code.label"))
    .fill(await code.filter({ hasNotText: first }).innerText());
  await button(student, "live-classes.code.checkIn").click();
  const seesOwn = (status: string) =>
    student
      .getByText(say("live-classes.attendance.mine", { status: say(`live-classes.attendance.${status}`) }))
      .waitFor();
  await seesOwn("present");

  await host.getByText(say("live-classes.code.names")).click();
  await button(host, "live-classes.attendance.rest.absent").click();
  await button(host, "undo").click();
  await choose(host, say("live-classes.attendance.late"));
  await host.getByRole("button", { name: people.mira.name }).click();
  await seesOwn("late");
  await student.goto(`/courses/${demo.courseId}/live-classes`);
  await seesOwn("late");
  await button(host, "live-classes.code.end").click();
  await host.getByText(say("live-classes.attendance.rest", { number: 0 })).waitFor();
  await look(host, "roll-call-names");
  await host.setViewportSize(phone);
  await look(host, "roll-call-names-phone");
  assert.deepEqual(problems, []);
});

test("an instructor publishes an anonymous survey, and reads five responses after ending it", async () => {
  const work = `/courses/${demo.courseId}/work`;
  const { host, student, look, problems } = beginJourney(
    await demo.openAs("ines", work, desktop),
    await demo.openAs("mira", work, phone),
  );
  async function select(label: string, option: string) {
    await host
      .getByRole("button", { name: say(label) })
      .last()
      .click();
    await host.getByRole("option", { name: say(option) }).click();
  }
  await chooseNew(host, "survey");
  await host.getByLabel(say("title")).fill("Midterm feedback");
  await host.locator(".dialog [type=submit]").click();
  for (const question of ["The pace is right.", "What should change?"]) {
    await button(host, "surveys.addQuestion").click();
    await host.keyboard.insertText(question);
  }
  await select("surveys.type", "surveys.type.text");
  await host.getByLabel(say("surveys.points")).fill("1");
  await look(host, "survey-editor");
  await button(host, "save").click();
  await publish(host);
  await openTab(host, "work.tab.statistics");

  await student.getByRole("link", { name: "Midterm feedback" }).click();
  await choose(student, "Neutral");
  await student.getByRole("textbox", { name: "What should change?" }).fill("More examples");
  await look(student, "survey-answer");
  await button(student, "surveys.submit").click();
  await student.getByText(say("surveys.thanks")).waitFor();

  const response = {
    surveyId: /\/surveys\/([^/]+)/.exec(host.url())?.[1],
    version: 3,
    answers: [{ values: ["Agree"] }, {}],
  };
  await demo.call("ines", "courses.enrollPerson", {
    courseId: demo.courseId,
    email: people.yuki.email,
    role: "student",
  });
  for (const who of ["jonas", "amina", "lena", "yuki"] as const)
    await demo.call(who, "surveys.answerSurvey", response);
  await host.getByText(say("surveys.results.sealed")).waitFor();
  await button(host, "surveys.end").click();
  await host
    .locator(".dialog")
    .getByRole("button", { name: say("surveys.end") })
    .click();
  await host.getByText("More examples").waitFor();
  await host.locator(".dialog").waitFor({ state: "detached" });
  await look(host, "survey-results");
  assert.deepEqual(problems, []);
});
