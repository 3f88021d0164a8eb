/** A grader can ask for answers without names, to grade without bias. That isn't anonymous grading: the results still have names. */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { type NameView, namesForGraders } from "#slices/grading/api.ts";
import type { QuizAnswerFilesTable, QuizAnswersTable } from "../tables.ts";

export const hidesNamesField = z.boolean().default(false).meta({
  description: "Whether a pseudonym replaces the student's name and the names of their files.",
});

/** How a grader sees the student of an attempt. Its id serves as the key, because staff with that id can already look up the name. */
export function namesInAttempt(
  database: Database,
  { attempt_id, student_id }: Pick<QuizAnswersTable, "attempt_id" | "student_id">,
  hidesNames: boolean,
): Promise<NameView> {
  return namesForGraders(database, hidesNames ? attempt_id.replaceAll("-", "") : null, [student_id]);
}

/** A file of an answer, under the name that the reader sees. */
export function shownFile(names: NameView, row: QuizAnswerFilesTable) {
  return names.fileOf(row.student_id, fileOf(row), 1, null);
}
