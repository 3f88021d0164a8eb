/** The tables of the course-import slice. */

import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { importColumns, importLineColumns } from "#kernel/imports/tables.ts";
import {
  type ContentKind,
  type CourseFormat,
  CourseImport,
  type Fidelity,
  type LineStatus,
  type UndoState,
} from "./schema.ts";
import { PlannedItem } from "./stored-values.ts";

export const courseImportTables = declareTables({
  /** A package for a course. */
  course_imports: table({
    columns: {
      ...importColumns,
      course_id: text,
      /** Null until the package is read. */
      format: text.as<CourseFormat>().orNull,
      title: text,
      total: integer,
      exact: integer,
      degraded: integer,
      refused: integer,
      present: integer,
      /** How many of each kind are new. */
      kinds: json(CourseImport.shape.kinds),
      /** The course's `importHistory` when the package was uploaded. */
      history: integer,
      as_drafts: flag,
      without_dates: flag,
      /** The position of the last line that was applied. */
      applied_to: integer,
      added: integer,
      undo_state: text.as<UndoState>().orNull,
      undone_by: text.orNull,
      kept: integer,
    },
    key: ["id"],
    indexes: { course_imports_by_course: ["course_id", "id"] },
    personal: ["made_by", "applied_by", "undone_by"],
    person: { authored: ["made_by", "applied_by", "undone_by"], inView: true },
  }),

  /** One item of the package. */
  course_import_lines: table({
    columns: {
      ...importLineColumns,
      outcome: text.as<Fidelity>(),
      status: text.as<LineStatus>(),
      kind: text.as<ContentKind>(),
      title: text,
      place: text,
      /** Sentences. */
      notes: textList,
      /** The id that it gets, or has already. */
      item_id: text,
      /** Null if there is nothing to add, and once it's added. */
      plan: json(PlannedItem).orNull,
    },
    assistantsMay: "do anything",
    key: ["import_id", "position"],
    personal: [],
  }),

  /** Remembers which item of a package each imported item came from, for as long as the course exists. */
  imported_items: table({
    columns: {
      /** The course's id and the item's key, with a colon between them. */
      id: text,
      course_id: text,
      item_id: text,
      /** A hash of what was imported, to tell whether the original has changed since. */
      fingerprint: text,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { imported_items_by_course: ["course_id", "id"] },
    personal: [],
  }),
});

export type CourseImportTables = RowsOf<typeof courseImportTables>;
export type CourseImportsTable = CourseImportTables["course_imports"];
export type CourseImportLinesTable = CourseImportTables["course_import_lines"];

/** Declares an operation with these tables. */
export const operation = operationFor<CourseImportTables>();
/** Declares a job with these tables. */
export const job = jobFor<CourseImportTables>();
