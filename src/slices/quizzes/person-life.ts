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

const ofStudent = { key: ["id"], theirs: ["student_id"], shown: { by: exportedAttempts.name } } as const;

export const quizzesPerson = personLifeFor<QuizzesTables>()({
  sections: [exportedAttempts],
  merge: submitDoubleAttempt,
  mergeConflicts: attemptConflicts,
  tables: {
    quizzes: { key: ["id"], authored: ["updated_by"] },
    quiz_accommodations: {
      ...ofStudent,
      authored: ["updated_by"],
      unique: [["student_id", "scope_id"]],
      shown: "Quiz accommodations",
    },
    quiz_attempts: ofStudent,
    quiz_answers: { ...ofStudent, authored: ["graded_by"] },
    quiz_answer_files: { ...ofStudent, erase: eraseFile },
    quiz_grade_history: {
      ...ofStudent,
      authored: ["graded_by"],
      shown: { never: "Earlier grades are the graders' drafts." },
    },
  },
});
