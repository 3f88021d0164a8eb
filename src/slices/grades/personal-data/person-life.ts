/** Deletes a student's grades with their account. What they set as an instructor stays, without their name. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { GradesTables } from "../tables.ts";
import { cellsSection } from "./export-person.ts";
import { conflictsInGradebooks, mergeInGradebooks } from "./merge-person.ts";

export const gradesPerson = personLifeFor<GradesTables>()({
  merge: mergeInGradebooks,
  mergeConflicts: conflictsInGradebooks,
  tables: {
    grading_schemes: { key: ["course_id"], authored: ["updated_by"] },
    grade_categories: "nobody",
    grade_columns: "nobody",
    grade_cells: {
      key: ["column_id", "student_id"],
      theirs: ["student_id"],
      shown: { by: cellsSection.name },
    },
    grade_cell_changes: {
      key: ["id"],
      theirs: ["student_id"],
      authored: ["changed_by"],
      shown: { never: "how a grade was decided. The grade itself is included once it's released" },
    },
    grade_imports: { key: ["id"], authored: ["made_by", "applied_by"] },
    grade_import_cells: {
      key: ["import_id", "position"],
      theirs: ["student_id"],
      authored: ["here_by"],
      named: ["student_label"],
      shown: {
        never: "previews of imported grades, deleted after 30 days. The results are included in the grades",
      },
    },
  },
  sections: [cellsSection],
});
