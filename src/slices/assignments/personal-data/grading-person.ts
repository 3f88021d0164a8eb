/** The personal data in the grading tables. */
import type { PersonTable } from "#kernel/declare/person-life.ts";
import type { GradingTables } from "../grading/grading-tables.ts";

export const gradingPersonTables: {
  readonly [Table in keyof GradingTables]: PersonTable<GradingTables[Table]>;
} = {
  annotations: { key: ["id"], authored: ["author_id"] },
  rubrics: { key: ["assignment_id", "version"], authored: ["made_by"] },
  assignment_grading: { key: ["assignment_id"], authored: ["names_shown_by", "updated_by"] },
  assignment_graders: {
    key: ["assignment_id", "place", "grader_id"],
    theirs: ["grader_id"],
    shown: "Named as grader",
  },
  provisional_grades: { key: ["submission_id", "place"], authored: ["grader_id"] },
  grade_changes: {
    key: ["id"],
    theirs: ["student_id"],
    authored: ["changed_by"],
    shown: {
      never: "a grader's notes on the way to a grade. The grade itself is included once it's released",
    },
  },
  grade_releases: { key: ["id"], authored: ["made_by"] },
  regrade_requests: {
    key: ["id"],
    theirs: ["student_id"],
    authored: ["answered_by", "updated_by"],
    shown: { by: "regrade-requests" },
  },
  feedback_files: { key: ["id"], authored: ["added_by"] },
  grading_comments: { key: ["id"], theirs: ["owner_id"], shown: "Saved comments" },
};
