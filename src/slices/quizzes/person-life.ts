/** Attempts and accommodations belong to the student, and are erased with them. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { answerFiles } from "./attempts/answer-files.ts";
import { attemptConflicts, submitDoubleAttempt } from "./attempts/merge-attempts.ts";
import { exportedAttempts } from "./results/export-attempts.ts";
import type { QuizzesTables } from "./tables.ts";

const eraseFile = rowErasureFor<QuizzesTables>()(async (step, [id = ""]) => {
  const files = await answerFiles.drop(step, { id });
  step.count({ rows: files, files });
  return false;
});

export const quizzesPerson = personLifeFor<QuizzesTables>()({
  sections: [exportedAttempts],
  merge: submitDoubleAttempt,
  mergeConflicts: attemptConflicts,
  erase: { quiz_answer_files: eraseFile },
});
