/** The tables of the course-import slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { ContentKind, CourseFormat, Fidelity, LineStatus, UndoState } from "./schema.ts";

/** A package for a course. */
export interface CourseImportsTable extends ImportColumns {
  course_id: string;
  /** Null until the package is read. */
  format: CourseFormat | null;
  title: string;
  total: number;
  exact: number;
  degraded: number;
  refused: number;
  present: number;
  /** JSON: how many of each kind are new. */
  kinds: string;
  /** The course's `importHistory` when the package was uploaded. */
  history: number;
  as_drafts: number;
  without_dates: number;
  /** The position of the last line that was applied. */
  applied_to: number;
  added: number;
  undo_state: UndoState | null;
  undone_by: string | null;
  kept: number;
}

/** One item of the package. */
export interface CourseImportLinesTable extends ImportLineColumns {
  outcome: Fidelity;
  status: LineStatus;
  kind: ContentKind;
  title: string;
  place: string;
  /** Sentences as JSON. */
  notes: string;
  /** The id that it gets, or has already. */
  item_id: string;
  /** A `PlannedItem` as JSON. Null if there is nothing to add, and once it's added. */
  plan: string | null;
}

/** Remembers where something came from, for as long as the course exists. */
export interface ImportedItemsTable {
  /** The course's id and the item's key, with a colon between them. */
  id: string;
  course_id: string;
  item_id: string;
  /** A hash of what was imported, to tell whether the original has changed since. */
  fingerprint: string;
}

export interface CourseImportTables {
  course_imports: CourseImportsTable;
  course_import_lines: CourseImportLinesTable;
  imported_items: ImportedItemsTable;
}

/** All tables, with the columns that contain personal data. */
export const courseImportTables: Readonly<Record<keyof CourseImportTables, TableFacts>> = {
  course_imports: { personal: ["made_by", "applied_by", "undone_by"] },
  course_import_lines: { personal: [] },
  imported_items: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<CourseImportTables>();
/** Declares a job with these tables. */
export const job = jobFor<CourseImportTables>();
