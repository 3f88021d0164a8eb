/** All eleven types by keyboard, with tries and certainty, through a reload and a second tab, until the time is up. */

import assert from "node:assert/strict";
import { present } from "#base/assert.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import type { ItemContentInput } from "#slices/question-bank/api.ts";
import { say } from "../../../web/test/app-text.ts";
import { button, cardAt, confirm, enter, idInAddress, type Stage, shows } from "./stage.ts";

/** The first `correct` of them share the points. */
const optionsOf = (texts: string[], correct = 0) =>
  texts.map((text, at) => ({ id: `o${at}`, text, credit: at < correct ? 1 / correct : 0 }));

const contentsWith = (imageId: string): ItemContentInput[] => [
  {
    type: "short_text",
    text: "Which planet is red?",
    answers: [{ text: "Mars" }],
    hints: ["It has two small moons."],
    feedback: "Its dust is rusty.",
  },
  {
    type: "single_choice",
    text: "How long is a circle with the radius $r$?",
    options: optionsOf(["$2 \\pi r$", "$\\pi r^2$", "$\\frac{r}{2}$"], 1),
  },
  {
    type: "multiple_choice",
    text: "Which of these are stars?",
    options: optionsOf(["Sirius", "The Sun", "Venus"], 2),
  },
  {
    type: "true_false",
    text: "Blue stars are hotter than red ones.",
    options: [
      { id: "true", text: "True", credit: 1 },
      { id: "false", text: "False" },
    ],
  },
  {
    type: "numeric",
    text: "How long is the equator?",
    numbers: [{ value: "40000", tolerance: 100 }],
    units: [{ name: "km" }],
  },
  {
    type: "matching",
    text: "Match each number with its name.",
    options: optionsOf(["A thousand", "A million", "A billion"]),
    prompts: [
      { id: "a", text: "$10^3$", optionId: "o0" },
      { id: "b", text: "$10^6$", optionId: "o1" },
    ],
  },
  {
    type: "ordering",
    text: "Start with the planet nearest to the Sun.",
    options: optionsOf(["Mercury", "Venus", "Earth", "Jupiter"]),
  },
  {
    type: "gap_text",
    text: "The Moon orbits the [[1]]. In Python, `[[2]](moons)` counts a list. And $2^{[[3]]} = 8$.",
    gaps: [
      { id: "1", kind: "dropdown", options: optionsOf(["Earth", "Sun"], 1) },
      { id: "2", kind: "text", answers: [{ text: "len" }] },
      { id: "3", kind: "number", numbers: [{ value: "3" }] },
    ],
  },
  {
    type: "hotspot",
    text: "Where is Betelgeuse?",
    image: `![The stars of Orion](image:${imageId})`,
    regions: [
      {
        id: "r",
        shape: "ellipse",
        points: [
          { x: 0.2, y: 0.1 },
          { x: 0.4, y: 0.3 },
        ],
      },
    ],
  },
  { type: "essay", text: "Why do stars twinkle?", modelAnswer: "Air bends light.", wordsMax: 50 },
  { type: "file_upload", text: "Upload your observation log.", extensions: ["txt", "pdf"] },
];

export async function everyType({ school, teach, signIn, shoot, keyOf }: Stage): Promise<void> {
  const { courseId } = school;
  const { imageId } = await teach("question-bank.addItemImage", {
    courseId,
    uploadId: await school.upload("sky/04-orion.png"),
  });
  const slots = [];
  for (const content of contentsWith(imageId))
    slots.push({
      itemId: (await teach("question-bank.createItem", { courseId, content })).itemId,
      points: 3,
    });
  const { quizId } = await teach("quizzes.createQuiz", {
    courseId,
    title: "A bit of everything",
    feedback: "interactive",
    tryPenaltyPercent: 25,
    asksCertainty: true,
    reviewSolutions: "after_submit",
    timeLimitMinutes: 9,
    published: true,
    parts: [{ title: "The night sky", slots }],
  });
  const path = `/courses/${courseId}/quizzes/${quizId}`;

  const instructor = await signIn(school.instructor, "laptop");
  await instructor.goto(`${path}/preview`);
  await cardAt(instructor, 8).locator(".answer-picture").click();
  await button(cardAt(instructor, 8), "take.check").click();
  await shows(instructor, "input.wrong");
  await shoot(instructor, "preview", { fullPage: true });
  await instructor.context().close();

  const page = await signIn(present(school.students[0], "a student"), "phone");
  await page.goto(path);
  await confirm(page, "take.start");
  const first = cardAt(page, 0);
  await first.getByRole("textbox").fill("Venus");
  await first.getByLabel(say("take.certainty.3")).check();
  await button(first, "take.check").click();
  await first.getByText("It has two small moons.").waitFor();
  await shoot(page, "a-wrong-try");
  await first.getByRole("textbox").clear();
  const attemptId = idInAddress(page);
  const key = await keyOf(quizId, attemptId);

  await page.route("**/save-answer", (route) => route.abort());
  for (const question of key) await enter(page, question);
  await shows(page, "take.waiting", { count: 11 });
  await page.reload();
  await shows(page, "take.progress", { answered: 11, total: 11 });
  await shows(page, "take.state.waiting");
  await page.unrouteAll();
  for (const { position } of key) await shows(cardAt(page, position), "take.state.saved");
  await button(first, "take.check").click();
  await shows(first, "take.pointsOf", { points: 2.25, count: 3 });
  await shoot(page, "every-type", { fullPage: true });

  // Like a duplicated tab, this one gets a copy of the first tab's storage.
  const [second] = await Promise.all([page.waitForEvent("popup"), page.evaluate("void open(location.href)")]);
  await shows(second, "take.elsewhere");
  await second.close();

  await button(page, "take.hideTimer").click();
  await teach("quizzes.updateQuiz", { quizId, version: 1, closesAt: Date.now() + 8_000 });
  await shows(page, "take.secondsLeft", { count: 30 });
  await shows(page, "take.submitting");
  await shoot(page, "being-submitted");
  assert.equal(
    await page.getByText(say("take.answersHidden")).count(),
    0,
    "it's too early to say what is hidden",
  );
  const receipt = page.url();
  await page.goto(receipt.replace(/\/attempts\/.*/, ""));
  await shows(page, "take.submitting");
  assert.equal(await page.getByRole("link", { name: say("take.continue") }).count(), 0);
  await shoot(page, "quiz-while-being-submitted");
  await page.goto(receipt);
  await page.getByText(say("take.automatically")).waitFor({ timeout: 2 * afterClosingMs });
  await shoot(page, "time-is-up", { fullPage: true });
  const { questions } = await teach("quizzes.reviewAttempt", { attemptId });
  assert.deepEqual(
    questions.map(({ result }) => result?.points),
    [2.25, 1, 1, 1, 1, 1, 1, 1, 1, null, null],
  );
  await page.context().close();
}
