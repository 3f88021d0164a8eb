/** A game that is ready to host, and the same one to play alone. Both have simulated players. Their questions are in practice too. */
import type { JsonObject } from "#base/json.ts";
import type { DemoCalls } from "./seed-talk.ts";

/** The first `correct` texts are the key. */
const options = (texts: readonly string[], correct: number) =>
  texts.map((text, at) => ({
    id: `o${at}`,
    text,
    credit: at < correct ? 1 / correct : correct > 1 ? -0.5 : 0,
  }));

const questions: readonly JsonObject[] = [
  {
    type: "single_choice",
    text: "Which planet has the hottest surface?",
    options: options(["Venus", "Mercury", "Mars", "Jupiter"], 1),
    feedback: "Mercury is closer to the Sun, but the thick air of Venus traps the heat.",
  },
  {
    type: "true_false",
    text: "The North Star is the brightest star in the night sky.",
    options: [
      { id: "true", text: "True" },
      { id: "false", text: "False", credit: 1 },
    ],
    feedback: "Sirius is the brightest. The North Star is famous for standing still.",
  },
  {
    type: "ordering",
    text: "Put these in order, from nearest to farthest.",
    options: options(["The Moon", "The Sun", "Neptune", "Sirius"], 0),
    feedback: "Their light takes about 1 second, 8 minutes, 4 hours and 9 years to reach us.",
  },
  {
    type: "numeric",
    text: "The sky turns $360^\\circ$ in about 24 hours. How many degrees is that in one hour?",
    numbers: [{ value: "15", tolerance: 0.1 }],
    units: [{ name: "degrees" }, { name: "°" }],
    feedback: "$360^\\circ / 24 = 15^\\circ$, a bit more than your fist at arm's length.",
  },
  {
    type: "multiple_choice",
    text: "Which of these make their own light?",
    options: options(["The Sun", "Sirius", "The Moon", "Venus"], 2),
    feedback: "Only stars do. Moons and planets reflect sunlight.",
  },
  {
    type: "short_text",
    text: "Which constellation has a belt of three bright stars?",
    answers: [{ text: "Orion" }],
    typos: 1,
  },
];

const polls = [{ type: "word_cloud", text: "Describe astronomy in one word." }];

export async function seedGames({ call }: DemoCalls, code: string, courseId: string): Promise<void> {
  if (code !== "SKY-101") return;
  const itemIds = [];
  for (const content of questions) {
    const item = await call<{ itemId: string }>("ines", "question-bank.createItem", {
      courseId,
      content,
      category: ["Trivia"],
    });
    itemIds.push(item.itemId);
  }
  await call("ines", "practice.setRule", {
    courseId,
    kind: "question",
    subjectIds: itemIds,
    rule: "allowed",
  });
  await call("ines", "games.createGame", {
    courseId,
    title: "Night sky warm-up",
    itemIds,
    settings: { pace: "homework", simulatedPlayers: 5 },
  });
  await call("ines", "games.createGame", {
    courseId,
    title: "Night sky challenge",
    itemIds,
    polls,
    settings: { simulatedPlayers: 7 },
  });
}
