/** The files that students upload as answers. */
import { attachments } from "#kernel/attachments/attachments.ts";
import type { QuizAnswerFilesTable, QuizzesTables } from "../tables.ts";

export const answerFiles = attachments<QuizzesTables, QuizAnswerFilesTable>({
  table: "quiz_answer_files",
  key: ["id"],
  holder: ({ id }) => `quiz_answer_files:${id}`,
});
