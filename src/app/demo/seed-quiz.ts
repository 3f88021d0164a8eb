/** A quiz that two students have taken, with one essay left to grade. Mira can still take it, with double time. */

import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { StoredItem } from "#slices/question-bank/api.ts";
import type { DemoCalls } from "./seed-talk.ts";

const fixed = [
  {
    title: "A steady light",
    points: 2,
    content: {
      type: "single_choice",
      text: "A bright light in the night sky shines steadily. What is it most likely?",
      options: [
        { id: "a", text: "A planet", credit: 1 },
        { id: "b", text: "A nearby star", feedback: "Even the nearest stars are points, so they twinkle." },
        { id: "c", text: "A galaxy", feedback: "Galaxies are faint smudges." },
      ],
    },
  },
  {
    title: "Distance from parallax",
    points: 2,
    content: {
      type: "numeric",
      text: "A star has a parallax of 0.25 seconds of arc. How many parsecs away is it?",
      numbers: [{ value: "4" }],
      feedback: "The distance in parsecs is $d = 1/p$.",
    },
  },
  {
    title: "Why stars twinkle",
    points: 4,
    content: {
      type: "essay",
      text: "Explain in two or three sentences why stars twinkle, but planets hardly do.",
      modelAnswer: "Moving air bends starlight. A planet is a small disk, so the changes even out across it.",
      rubric: ["Moving air", "Point or disk"].map((title) => ({
        title,
        levels: ["Explained", "Mentioned", "Missing"].map((level, at) => ({ title: level, points: 2 - at })),
      })),
    },
  },
];

const terms = {
  zenith: "What is the point of the sky directly above you called?",
  horizon: "What is the line where the sky meets the ground called?",
};

const attempts = [
  {
    by: "jonas",
    option: 1,
    distance: "4",
    essay: "The air moves and bends their light. Planets are closer.",
  },
  {
    by: "amina",
    option: 0,
    distance: "4",
    essay:
      "Moving air bends the light from a point, so it flickers. A planet is a disk, and its flickers cancel.",
  },
] as const;

export async function seedQuiz(
  { call, now, idOf }: DemoCalls,
  code: string,
  courseId: string,
): Promise<void> {
  if (code !== "SKY-101") return;
  const add = (item: JsonObject) =>
    call<StoredItem>("ines", "question-bank.createItem", { courseId, ...item });
  const items: StoredItem[] = [];
  for (const item of fixed) items.push(await add({ ...item, category: ["Stars"] }));
  for (const [term, text] of Object.entries(terms))
    await add({
      category: ["Terms"],
      content: { type: "short_text", text, answers: [{ text: term }, { text: `the ${term}` }], typos: 1 },
    });
  const draw = { draw: { pool: { category: ["Terms"] }, count: 1 }, points: 2 };
  const { quizId } = await call<{ quizId: string }>("ines", "quizzes.createQuiz", {
    courseId,
    title: "Stars and planets",
    instructions: "Four questions about what you've read so far. You can use your notes.",
    closesAt: (Math.floor(now / dayMs) + 9.75) * dayMs,
    timeLimitMinutes: 15,
    attemptsMax: 2,
    reviewAnswers: "after_submit",
    parts: [{ slots: [...items.map(({ itemId, points }) => ({ itemId, points })), draw] }],
    published: true,
  });
  // A quiz with a time limit is closed book by default, so allow the tutor's hints explicitly.
  await call("ines", "tutor.setWorkMode", { courseId, workId: quizId, mode: "hints" });
  await call("ines", "activities.setExtension", { courseId, studentId: idOf("mira"), timeFactor: 2 });
  const [choice, , explanation] = items;
  for (const { by, option, distance, essay } of attempts) {
    const { attemptId } = await call<{ attemptId: string }>(by, "quizzes.startAttempt", { quizId });
    // The drawn question stays blank, so that the grades are the same in every demo.
    const responses = [
      { optionIds: [present(choice?.content.options[option], "the first question has this option").id] },
      { text: distance },
      { text: essay },
    ];
    for (const [position, response] of responses.entries())
      await call(by, "quizzes.saveAnswer", { attemptId, position, sequence: 1, response });
    await call(by, "quizzes.submitAttempt", { attemptId });
  }
  const { answerId } = await call<{ answerId: string }>("ines", "quizzes.getAnswerToGrade", {
    quizId,
    itemId: present(explanation, "the essay was added").itemId,
  });
  const levels = (explanation?.content.rubric ?? []).map(({ criterionId = "", levels }, at) => ({
    criterionId,
    levelId: present(levels[at]?.levelId, "a saved level has an id"),
  }));
  await call("ines", "quizzes.gradeAnswer", {
    answerId,
    version: 0,
    levels,
    comment: "Why does it matter that planets are closer?",
  });
}
