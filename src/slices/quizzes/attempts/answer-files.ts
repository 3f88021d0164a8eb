/** The files that students upload as answers. */

import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { requireOwnStorage } from "#kernel/attachments/own-storage.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import { ItemResponse } from "#slices/question-bank/api.ts";
import type { QuizAnswerFilesTable, QuizAttemptsTable, QuizzesTables } from "../tables.ts";
import { answersOf, contentOf } from "./attempts.ts";
import { scoresAfterSaving } from "./key-scores.ts";

export const answerFiles = attachments<QuizzesTables, QuizAnswerFilesTable>({
  table: "quiz_answer_files",
  key: ["id"],
  holder: ({ id }) => `quiz_answer_files:${id}`,
});

/** Attempts can be unlimited, but their files can't. Only the student's other attempts of this quiz count. */
export async function requireRoomForFiles(
  db: Kysely<QuizzesTables>,
  attempt: QuizAttemptsTable,
): Promise<void> {
  const others = db
    .selectFrom("quiz_attempts")
    .select("id")
    .where("quiz_id", "=", attempt.quiz_id)
    .where("student_id", "=", attempt.student_id)
    .where("id", "!=", attempt.id);
  const { attemptBytesMax } = await loadStorageLimits(db);
  requireOwnStorage(await answerFiles.sumBytes(db, { attempt_id: others }), attemptBytesMax, {
    files: translatable("The files in your earlier attempts"),
    advice: "Ask your instructor how to send this file.",
  });
}

/**
 * Adds to each answer the files that arrived for it in time, as far as it has room. The page only names a file once it hears
 * that the file was kept, and on a busy node that can be after the deadline.
 */
export async function nameWaitingFiles(tx: Kysely<QuizzesTables>, attemptId: string): Promise<void> {
  const files = await answerFiles.list(tx, { attempt_id: attemptId });
  if (files.length === 0) return;
  for (const answer of await answersOf(tx, attemptId)) {
    const named = answer.response?.fileIds ?? [];
    const waiting = files.filter(({ id, answer_id }) => answer_id === answer.id && !named.includes(id));
    if (waiting.length === 0) continue;
    const content = await contentOf(tx, answer);
    // The newest first, because it may replace one that was removed.
    const fileIds = [...named, ...waiting.map(({ id }) => id).reverse()].slice(0, content.filesMax);
    const response = ItemResponse.parse({ ...answer.response, fileIds });
    await tx
      .updateTable("quiz_answers")
      .set({ response, key_scores: scoresAfterSaving({ ...answer, response }, content) })
      .where("attempt_id", "=", attemptId)
      .where("id", "=", answer.id)
      .execute();
  }
}
