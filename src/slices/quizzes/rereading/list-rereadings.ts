import { hash } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import type { Steps } from "#kernel/declare/step.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { ChangedKey, changedKeysIn, typedItemIds } from "#slices/question-bank/api.ts";
import { answerAt } from "../attempts/attempts.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { operation, type QuizAnswersTable, type QuizzesTables } from "../tables.ts";
import { earlierAnswers, rereadColumns } from "./earlier-answers.ts";

/** Empty for a course that began after 0.4. */
export const listRereadings = operation({
  name: "quizzes.listRereadings",
  summary:
    "Lists a course's answer keys and quizzes whose mathematics is read differently than in Lyceum 0.4.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    keys: z.array(ChangedKey),
    quizzes: z
      .array(z.object({ quizId: z.string(), title: z.string() }).meta({ id: "QuizToReread" }))
      .meta({ description: "Those with an answer that would get another score." }),
  }),
  policy: managesCourse,
  async prepare({ input: { courseId }, read, slices }) {
    const itemIds = await read((db) => typedItemIds(db, courseId));
    const keys = await changedKeysIn(read, slices, courseId);
    if (itemIds.length === 0) return { keys, quizIds: [] };
    const quizzes = await read((db) =>
      db.selectFrom("quiz_attempts").select("quiz_id").distinct().where("course_id", "=", courseId).execute(),
    );
    const quizIds: string[] = [];
    for (const { quiz_id } of quizzes)
      if (await hasOtherScores(read, quiz_id, itemIds)) quizIds.push(quiz_id);
    return { keys, quizIds };
  },
  async handle({ facts: { keys, quizIds }, db }) {
    const quizzes = (await quizzesByIds(db, quizIds)).map(({ id, title }) => ({ quizId: id, title }));
    return { keys, quizzes: quizzes.sort((one, other) => (one.quizId < other.quizId ? -1 : 1)) };
  },
});

/** By a hash of the answers' places, so that a class isn't scored again for each visit. */
const known = new LRUCache<string, boolean>({ max: 5_000 });

const fractionsOf = ({ key_scores }: Pick<QuizAnswersTable, "key_scores">) => [
  key_scores?.saved?.fraction ?? null,
  key_scores?.tries,
];

async function hasOtherScores(
  read: Steps<QuizzesTables>["read"],
  quizId: string,
  itemIds: readonly string[],
): Promise<boolean> {
  const places = await read((db) =>
    earlierAnswers(db, quizId, itemIds)
      .select(["attempt_id as attemptId", "position"])
      .where("manual_hundredths", "is", null)
      .orderBy("id")
      .execute(),
  );
  const name = hash("sha1", JSON.stringify(places));
  let differs = known.get(name);
  for (const place of places) {
    if (differs !== undefined) break;
    const answer = await read((db) => answerAt(db, place));
    if (!isSameJson(fractionsOf(answer), fractionsOf(await rereadColumns(read, answer)))) differs = true;
    await nextTurn();
  }
  known.set(name, differs ?? false);
  return differs ?? false;
}
