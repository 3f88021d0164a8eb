/** Creates games for tests, through the operations. */
import type { JsonObject } from "#base/json.ts";
import type { BuiltCourse } from "../courses/fixtures.ts";
import { buildItem } from "../quizzes/fixtures.ts";
import type { ListedGame } from "./schema.ts";

/** A question whose answer is this number. */
export const numberQuestion = (value: number): JsonObject => ({
  type: "numeric",
  text: "Guess the number.",
  numbers: [{ value: String(value) }],
  feedback: `It was ${value} all along.`,
});

/** A game with these questions. By default it's live, and the answers are 11, 22 and 33. Each has 40 seconds. */
export async function buildGame(
  built: BuiltCourse,
  input: JsonObject = {},
  contents: readonly JsonObject[] = [11, 22, 33].map(numberQuestion),
): Promise<ListedGame & { readonly itemIds: string[] }> {
  const itemIds = [];
  for (const content of contents) itemIds.push((await buildItem(built, content)).itemId);
  const { test, people, course } = built;
  const game = await test.must<ListedGame>(people.instructor.token, "games.createGame", {
    courseId: course.courseId,
    itemIds,
    ...input,
  });
  return { ...game, itemIds };
}
