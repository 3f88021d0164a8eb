/** The tables of the problems slice. */
import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text, versioned } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { type FileRole, Mark, Removed, SheetText } from "./marks/marks.ts";
import type { SheetState } from "./schema.ts";
import { Part, PartWork, PictureText } from "./stored-values.ts";

export const problemsTables = declareTables({
  /** An exercise sheet, a past exam or a textbook's exercises. */
  problem_sheets: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      /** Empty for the general contents. */
      module_id: text,
      /** Graded work that asks these problems, if an instructor has said so. */
      activity_id: text.orNull,
      /** The materials that its files were taken from. An empty id is one that wasn't copied along. */
      material_ids: json(z.array(z.string().max(64))).orNull,
      /** The hashes of the sheet's earlier files. Its problems keep waiting for any work or material that has one of those files. */
      earlier_hashes: json(z.array(z.string().max(64))).orNull,
      /** The highest id that a mark had before the last save. Students' work can belong to one that was removed, so no id is used twice. */
      last_mark_id: integer.withDefault(0),
      /** Whether an instructor has chosen to show its problems without waiting for work or materials. */
      is_released: flag.withDefault(false),
      state: text.as<SheetState>(),
      /** Why the last file couldn't be read or cut. Empty if it could. */
      failure: text,
      marks: json(z.array(Mark)),
      /** Where an instructor has removed marks, so that they aren't proposed again. */
      removed_marks: json(z.array(Removed)).orNull,
      /** Its PDFs as a model wrote them down, in reading order. */
      texts: json(z.array(SheetText)).orNull,
      /** The number of strips in each file. */
      problem_strips: integer,
      solution_strips: integer,
      /** In the input of the job that is reading or cutting it. The results of any other are dropped. */
      job_token: text.orNull,
      removed_at: integer.orNull,
      ...versioned,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { problem_sheets_by_course: ["course_id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** The files of a sheet, and what was made from them. Students only ever get pictures that their problem names. */
  problem_files: table({
    columns: {
      course_id: text,
      sheet_id: text,
      role: text.as<FileRole | "cuts">(),
      /** `source`, `strips`, or the id of a picture. */
      name: text,
      ...fileColumns,
    },
    key: ["course_id", "sheet_id", "role", "name"],
    personal: [],
  }),

  /** A problem as it was last confirmed. Editing the sheet's marks doesn't change it. */
  problems: table({
    columns: {
      id: text,
      course_id: text,
      sheet_id: text,
      mark_id: integer,
      /** In the sheet, from 0. */
      position: integer,
      label: text,
      /** The beginning of its words, to match it with a skill and with graded work. */
      text,
      /** Markdown: what comes before its parts. */
      statement: text,
      parts: json(z.array(Part)),
      part_count: integer,
      /** The text alternatives of the pictures that have one. A student only gets a text together with its picture. */
      picture_texts: json(z.array(PictureText)).orNull,
      /** Whether an instructor has yet to see how its final answers are read. */
      needs_key_review: flag.withDefault(false),
    },
    key: ["id"],
    indexes: { problems_by_sheet: ["course_id", "sheet_id"] },
    personal: [],
  }),

  /** One time that a student has worked on a problem. */
  problem_attempts: table({
    columns: {
      course_id: text,
      person_id: text,
      problem_id: text,
      /** From 1. */
      number: integer,
      /** Whether the attempt counts toward the student's skills. False if it comes soon after they have seen the solution. */
      is_evidence: flag,
      parts: json(z.array(PartWork)),
      updated_at: integer,
      /** Null until all parts are finished. */
      finished_at: integer.orNull,
    },
    key: ["course_id", "person_id", "problem_id", "number"],
    indexes: { problem_attempts_by_person: ["person_id"] },
    distributedBy: "course_id",
    personal: ["person_id", "parts"],
    person: { theirs: ["person_id"], shown: "Work on problems", inView: false },
  }),
});

export type ProblemsTables = RowsOf<typeof problemsTables>;
export type ProblemSheetsTable = ProblemsTables["problem_sheets"];
/** What lists need of a sheet. */
export type SheetSummary = Omit<ProblemSheetsTable, "last_mark_id" | "marks" | "removed_marks" | "texts">;
export type ProblemFilesTable = ProblemsTables["problem_files"];
export type ProblemsTable = ProblemsTables["problems"];
export type ProblemAttemptsTable = ProblemsTables["problem_attempts"];

/** Declares an operation with these tables. */
export const operation = operationFor<ProblemsTables>();

/** Declares a job with these tables. */
export const job = jobFor<ProblemsTables>();
