/** The tables of the grades slice. Points and percentages are whole hundredths, so that sums are exact. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { GradeImportOutcome, ImportChoice } from "./imports/schema.ts";
import type { MissingPolicy, TotalMethod } from "./schema.ts";

/** How a course calculates its totals. Without a row, the defaults apply. */
export interface GradingSchemesTable {
  course_id: string;
  method: TotalMethod;
  missing: MissingPolicy;
  /** JSON: a list of `{ letter, from }`, `from` in hundredths of a percent. */
  letters: string;
  shows_total: 0 | 1;
  version: number;
  updated_by: string;
  updated_at: number;
}

export interface GradeCategoriesTable {
  id: string;
  course_id: string;
  title: string;
  weight: number;
  drop_lowest: number;
  position: number;
}

/**
 * A column of a gradebook. An assignment's column has the assignment's id, and only has a row once someone changes its
 * settings here. Its title, points and date come from the assignment.
 */
export interface GradeColumnsTable {
  id: string;
  course_id: string;
  assignment_id: string | null;
  category_id: string | null;
  title: string;
  hundredths_max: number;
  posted: 0 | 1;
  counts: 0 | 1;
  created_at: number;
}

/** What was set in the gradebook for a student in a column: a grade, which overrides the assignment's, or an excuse. */
export interface GradeCellsTable {
  column_id: string;
  student_id: string;
  course_id: string;
  hundredths: number | null;
  excused: 0 | 1;
  version: number;
}

/** The full history of each cell. */
export interface GradeCellChangesTable {
  id: string;
  column_id: string;
  student_id: string;
  course_id: string;
  hundredths_before: number | null;
  hundredths_after: number | null;
  excused_before: 0 | 1;
  excused_after: 0 | 1;
  reason: string;
  changed_by: string;
  changed_at: number;
  /** The import that made the change, or null if someone made it by hand. */
  import_id: string | null;
}

/** An uploaded file of grades, with its preview and progress. */
export interface GradeImportsTable extends ImportColumns {
  course_id: string;
  /** When the file was exported. Null if it wasn't exported from here. */
  exported_at: number | null;
  lines_read: number;
  cells_same: number;
  changes: number;
  conflicts: number;
  newer: number;
  invalid: number;
  /** Conflicts resolved one by one. */
  chosen: number;
  /** The choice for all other conflicts. */
  default_choice: ImportChoice | null;
  /** Cells up to this position are applied. */
  applied_to: number;
  applied: number;
}

/** What an import does to one cell. Unchanged cells have no row. */
export interface GradeImportCellsTable extends ImportLineColumns {
  course_id: string;
  line: number;
  /** Empty if we couldn't match the file's row or column. */
  column_id: string;
  student_id: string;
  /** The student and column as the file names them. */
  student_label: string;
  column_label: string;
  outcome: GradeImportOutcome;
  file_text: string;
  hundredths: number | null;
  excused: 0 | 1;
  here_hundredths: number | null;
  here_excused: 0 | 1;
  here_version: number;
  here_by: string | null;
  here_at: number | null;
  choice: ImportChoice | null;
  reason: string | null;
}

export interface GradesTables {
  grading_schemes: GradingSchemesTable;
  grade_categories: GradeCategoriesTable;
  grade_columns: GradeColumnsTable;
  grade_cells: GradeCellsTable;
  grade_cell_changes: GradeCellChangesTable;
  grade_imports: GradeImportsTable;
  grade_import_cells: GradeImportCellsTable;
}

/** All tables, with the columns that contain personal data. */
export const gradesTables: Readonly<Record<keyof GradesTables, TableFacts>> = {
  grading_schemes: { personal: ["updated_by"] },
  grade_categories: { personal: [] },
  grade_columns: { personal: [] },
  grade_cells: { personal: ["student_id", "hundredths", "excused"] },
  grade_cell_changes: {
    personal: [
      "student_id",
      "hundredths_before",
      "hundredths_after",
      "excused_before",
      "excused_after",
      "reason",
      "changed_by",
    ],
  },
  grade_imports: { personal: ["made_by", "applied_by"] },
  grade_import_cells: {
    personal: [
      "student_id",
      "student_label",
      "file_text",
      "hundredths",
      "excused",
      "here_hundredths",
      "here_excused",
      "here_by",
    ],
  },
};

/** Declares an operation with these tables. */
export const operation = operationFor<GradesTables>();
/** Declares a part that is copied with a course. */
export const coursePart = coursePartFor<GradesTables>();
/** Declares how these tables are deleted with their course. */
export const courseLife = courseLifeFor<GradesTables>();
