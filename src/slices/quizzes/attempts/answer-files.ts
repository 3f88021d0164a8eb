/** The files that students upload as answers. */

import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { requireOwnStorage } from "#kernel/attachments/own-storage.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import type { QuizAnswerFilesTable, QuizAttemptsTable, QuizzesTables } from "../tables.ts";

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
