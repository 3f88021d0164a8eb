/** A game that a student has played as homework, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Fills every table of games, and returns an input for each operation. */
export async function gameInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const make = (by: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const content = {
    type: "numeric",
    text: "How many chambers does a heart have?",
    numbers: [{ value: "4" }],
  };
  const { itemId = "" } = await make(instructor, "question-bank.createItem", { courseId, content });
  const previewGame = { courseId, itemIds: [itemId] };
  const createGame = {
    ...previewGame,
    settings: { pace: "homework" },
    closesAt: kernel.clock.now() + 30 * dayMs,
  };
  const { gameId = "" } = await make(instructor, "games.createGame", createGame);
  const startHomework = { gameId, name: "Owl" };
  const answerHomework = { gameId, number: 1, answer: { text: "2" } };
  await make(student, "games.startHomework", startHomework);
  await make(student, "games.answerHomework", answerHomework);
  return {
    previewGame,
    createGame,
    listGames: { courseId },
    getGame: { gameId },
    updateGame: { gameId, version: 1, title: "Hearts" },
    getGameImage: { gameId, imageId: "any" },
    startHomework,
    getHomework: { gameId },
    answerHomework,
    continueHomework: { gameId, number: 1 },
    getGameReport: { gameId },
    listOwnMistakes: { gameId },
    practiceMissed: { gameId },
  };
}
