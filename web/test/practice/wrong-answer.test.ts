/** What follows a wrong answer. `SCREENSHOTS=FOLDER` keeps a picture of each step. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { updateSkillsNow } from "../../../src/slices/skills/api.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";

const phone = { width: 390, height: 844 };
const asked = [2, 3, 4].map((days) => ({
  text: `How many high tides does a coast have in ${days} days?`,
  key: 2 * days,
}));
const practiced = ["Brest", "Dover", "Cork", "Vigo", "Hull"].map((port) => ({
  text: `How many high tides does ${port} have in a day?`,
  key: 2,
}));

let demo: Demo;
let courseId: string;
let quizId: string;
const teach = (name: string, input: object) =>
  demo.call<Record<"courseId" | "materialId" | "skillId" | "itemId" | "quizId" | "gameId", string>>(
    "ines",
    name,
    input,
  );

before(async () => {
  demo = await openDemo();
  ({ courseId } = await teach("courses.createCourse", { code: "SEA-101", title: "The sea", term: "Spring" }));
  await teach("courses.enrollPerson", { courseId, email: "mira@lindenfeld.example", role: "student" });
  const text = "A coast has two high tides a day, because the Earth turns through two bulges of water.";
  const { materialId } = await teach("materials.createPage", {
    courseId,
    title: "The coast",
    text,
    published: true,
  });
  const { skillId } = await teach("skills.createSkill", {
    courseId,
    title: "Tides",
    materialIds: [materialId],
  });
  const itemIds: string[] = [];
  for (const { text, key } of [...asked, ...practiced]) {
    const content = { type: "numeric", text, numbers: [{ value: String(key) }] };
    const { itemId } = await teach("question-bank.createItem", { courseId, content });
    await teach("skills.setTaskSkill", { courseId, taskId: itemId, skillId });
    itemIds.push(itemId);
  }
  const slots = itemIds.splice(0, asked.length).map((itemId) => ({ itemId }));
  await teach("practice.setRule", { courseId, kind: "question", subjectIds: itemIds, rule: "allowed" });
  ({ quizId } = await teach("quizzes.createQuiz", {
    courseId,
    title: "Week 1",
    published: true,
    reviewAnswers: "after_submit",
    parts: [{ slots }],
  }));
  await updateSkillsNow(demo.kernel, courseId);
});
after(() => demo?.close());

async function look(page: Page, name: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
  assert.deepEqual(await findings(page), [], name);
}

const helpOn = (page: Page) => page.getByRole("navigation", { name: say("mistake.help", { number: 1 }) });

/** Opens the instructor's overview, and waits until the student is at this level. */
async function overviewWith(level: "needsPractice" | "learning"): Promise<Page> {
  await updateSkillsNow(demo.kernel, courseId);
  const page = await demo.openAs("ines", `/courses/${courseId}/progress`);
  const name = say("classSkills.bar", {
    mastered: 0,
    learning: 0,
    needsPractice: 0,
    notStarted: 0,
    [level]: 1,
  });
  const skill = page
    .getByRole("listitem")
    .filter({ has: page.getByRole("link", { name: "Tides", exact: true }) });
  await skill.getByRole("img", { name }).waitFor();
  return page;
}

test("a student gets a quiz wrong, reads, asks and practices, and the instructor sees the change", async () => {
  const page = await demo.openAs("mira", `/courses/${courseId}/quizzes/${quizId}`, phone);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await button(say("take.start")).click();
  for (const at of asked.keys())
    await page
      .getByRole("textbox")
      .nth(at)
      .fill(at === 1 ? "1 or so" : "1");
  await button(say("take.submit")).click();
  await page.getByText(say("take.submitUnreadable_one", { numbers: "2" })).waitFor();
  // Otherwise it would wait for a grader, and not count as a mistake.
  await page.keyboard.press("Escape");
  await page.getByRole("textbox").nth(1).fill("1");
  await button(say("take.submit")).click();
  await page
    .locator("[role$=dialog]")
    .getByRole("button", { name: say("take.submit") })
    .click();
  await page.getByText(say("take.hiddenUntil.release")).waitFor();
  await helpOn(page).waitFor();
  await look(page, "review");

  const overview = await overviewWith("needsPractice");
  await overview
    .getByRole("region", { name: say("mostMissed.title") })
    .getByText("in 2 days")
    .waitFor();
  await look(overview, "overview");

  await helpOn(page)
    .getByRole("link", { name: say("mistake.read") })
    .click();
  await page.getByText("two bulges of water").waitFor();
  await page.goBack();
  await helpOn(page).getByRole("button").click();
  const tutor = page.getByRole("dialog");
  await tutor.getByRole("textbox").fill("Why does a coast have two high tides a day?");
  await page.keyboard.press("Enter");
  await tutor.getByText("two bulges").first().waitFor();
  await look(page, "tutor");
  await page.keyboard.press("Escape");

  await helpOn(page)
    .getByRole("link", { name: say("mistake.practice") })
    .click();
  for (const [at, { key }] of practiced.entries()) {
    await button("I don't know").waitFor();
    assert.equal(await page.getByRole("textbox").inputValue(), "");
    await page.getByRole("textbox").fill(String(key));
    if (at === 0) {
      await page.reload();
      assert.equal(await page.getByRole("textbox").inputValue(), String(key), "a reload keeps the answer");
      await look(page, "reloaded");
    }
    await button("Check").click();
    await button("Continue").click();
  }
  await page.getByText(say("practice.end.onTrack")).waitFor();
  await look(page, "round");
  await overviewWith("learning");
});

test("a game's page offers the same for each question that the student missed", async () => {
  const game = {
    courseId,
    title: "Tides",
    quizId,
    settings: { pace: "homework" },
    revealsExam: true,
  };
  const { gameId } = await teach("games.createGame", { ...game, closesAt: Date.now() + 3_600_000 });
  await demo.call("mira", "games.startHomework", { gameId, name: "Mira" });
  await demo.call("mira", "games.answerHomework", { gameId, number: 1, answer: { text: "1" } });
  const page = await demo.openAs("mira", `/courses/${courseId}/quizzes/games/${gameId}`);
  await helpOn(page)
    .getByRole("link", { name: say("mistake.practice") })
    .waitFor();
  await look(page, "game");
});
