/** Numbers and mathematics that Lyceum 0.4 scored. They keep their scores until an instructor regrades them. */
import { type Kysely, sql } from "kysely";
import type { Steps } from "#kernel/declare/step.ts";
import { typedItemIds } from "#slices/question-bank/api.ts";
import { contentOf } from "../attempts/attempts.ts";
import { scoresByKey } from "../attempts/key-scores.ts";
import type { QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";

type Read = Steps<QuizzesTables>["read"];

/** A quiz's answers to these items that have no `reader` in their scores, as a query. */
export function earlierAnswers(db: Kysely<QuizzesTables>, quizId: string, itemIds: readonly string[]) {
  return db
    .selectFrom("quiz_answers")
    .where("quiz_id", "=", quizId)
    .where("item_id", "in", ["", ...itemIds])
    .where(sql<string>`"key_scores"`, "not like", '%"reader":%');
}

/** The ids of all of them. */
export async function earlierAnswerIds(
  db: Kysely<QuizzesTables>,
  quiz: Pick<QuizzesTable, "id" | "course_id">,
) {
  return earlierAnswers(db, quiz.id, await typedItemIds(db, quiz.course_id))
    .select(["id", "attempt_id"])
    .execute();
}

/** An answer's scores by the same key, as both are read today. */
export async function rereadColumns(read: Read, answer: QuizAnswersTable) {
  return { key_scores: await scoresByKey(answer, await read((db) => contentOf(db, answer))) };
}

/** Reading a quiz's answers again, as a change to forecast. */
export async function rereadingOf(read: Read, quiz: QuizzesTable) {
  const ids = new Set((await read((db) => earlierAnswerIds(db, quiz))).map(({ id }) => id));
  return {
    quiz,
    columnsOf: (answer: QuizAnswersTable) => (ids.has(answer.id) ? rereadColumns(read, answer) : null),
  };
}
