/** A new student's first ten minutes on a phone. `SCREENSHOTS=FOLDER` keeps a picture of each step. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { keepQuestions } from "../../../src/slices/practice/fixtures.ts";
import { updateSkillsNow } from "../../../src/slices/skills/api.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { soon } from "../soon.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
  await updateSkillsNow(demo.kernel, demo.courseId);
  await keepQuestions(demo.kernel, demo.courseId, (input) =>
    demo.call("ines", "practice.approveTerms", input),
  );
});
after(() => demo?.close());

test("a new student sets goals, finds their level, practices with the tutor's help and learns a term", async () => {
  const { courseId } = demo;
  await demo.call("ines", "courses.enrollPerson", {
    courseId,
    email: "kofi@lindenfeld.example",
    role: "student",
  });
  const page = await demo.openAs("kofi", `/courses/${courseId}/practice`, { width: 390, height: 844 });
  const button = (name: string | RegExp) => page.getByRole("button", { name });
  const link = (name: string) => page.getByRole("link", { name, exact: true });
  const card = page.getByRole("region", { name: "Up next" });
  async function look(name: string, { isChecked = true } = {}) {
    const folder = process.env.SCREENSHOTS;
    if (folder) await page.screenshot({ path: join(folder, `${name}.png`), animations: "disabled" });
    if (isChecked) assert.deepEqual(await findings(page), [], name);
    assert.equal(await page.evaluate("document.documentElement.scrollWidth > innerWidth"), false, name);
  }

  await card.getByRole("heading", { name: "Find your level" }).waitFor();
  await look("1-practice", { isChecked: false });
  await link("Set a weekly goal").click();
  await page.getByLabel("Master the material").check();
  await look("2-goal", { isChecked: false });
  await button("Continue").click();
  await page.getByLabel("Science").check();
  await page.getByLabel("Add your own").fill("Black holes");
  await page.keyboard.press("Enter");
  await look("3-interests");
  await button("Continue").click();
  await page.getByLabel("30 minutes a week").check();
  await button("Done").click();

  await card.getByRole("heading", { name: "Find your level" }).waitFor();
  assert.deepEqual(await demo.call("kofi", "practice.getProfile", {}), {
    profile: { goal: "master", interests: ["Science", "Black holes"], minutesPerWeek: 30 },
  });
  await look("4-placement");
  await link("Start").click();
  const finish = page.locator(".practice-finish");
  for (;;) {
    await finish.or(button("I don't know")).waitFor();
    if (await finish.isVisible()) break;
    await button("I don't know").click();
    await button("Continue").click();
    await page.locator(".practice-feedback").waitFor({ state: "detached" });
  }
  await page.getByRole("heading", { name: "You're all set" }).waitFor();
  await look("5-placed");

  // A round on one skill, started from the tutor.
  await page.goto(`/courses/${courseId}/tutor`);
  await page.getByRole("textbox").fill("Quiz me on light years and galaxies");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: /^Practice “/ }).click();
  // Which of the skill's questions comes first is left to chance.
  const choice = page.getByRole("radio").or(page.getByRole("checkbox")).first();
  await button("I don't know").waitFor();
  const hasChoices = await choice.isVisible();
  if (hasChoices) await choice.check();
  await look("6-question");
  await button(hasChoices ? "Check" : "I don't know").click();
  await page.locator(".practice-passage").waitFor();
  await look("7-feedback");
  await button("Ask the tutor").click();
  await page.getByRole("dialog").getByRole("textbox").waitFor();
  await look("8-tutor", { isChecked: false });
  await page.keyboard.press("Escape");
  // A reload continues with the next question.
  await page.reload();
  await button("I don't know").waitFor();
  await soon(async () =>
    assert.equal(await page.getByRole("progressbar").getAttribute("aria-valuenow"), "1"),
  );

  await link("Close").click();
  await page.locator(".study-topic summary", { hasText: "card" }).first().click();
  await link("Study flashcards").waitFor();
  await look("9-practice", { isChecked: false });
  await link("Study flashcards").click();
  await button("Show answer").click();
  await look("10-card");
  await button(/^Well/).click();
  await page.locator("[role=progressbar][aria-valuenow='1']").waitFor();

  await page.goto(`/courses/${courseId}/home`);
  const suggested = await card.getByRole("heading").innerText();
  await look("11-next", { isChecked: false });
  await button("Not now").click();
  await card.getByRole("heading", { name: suggested }).waitFor({ state: "detached" });
  await button("Undo").click();
  await card.getByRole("heading", { name: suggested }).waitFor();
  await page.goto(`/courses/${courseId}/practice`);
  assert.equal(await card.getByRole("heading").innerText(), suggested, "Practice suggests the same as Home");
});
