/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("problems/0001-first-tables", [
    {
      createTable: "problem_sheets",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        module_id: "text not null",
        activity_id: "text",
        state: "text not null",
        failure: "text not null",
        marks: "json not null",
        problem_strips: "integer not null",
        solution_strips: "integer not null",
        job_token: "text",
        removed_at: "integer",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "problem_sheets_by_course", on: "problem_sheets", columns: ["course_id"] },
    {
      createTable: "problem_files",
      columns: {
        course_id: "text not null",
        sheet_id: "text not null",
        role: "text not null",
        name: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
      },
      key: ["course_id", "sheet_id", "role", "name"],
    },
    {
      createTable: "problems",
      columns: {
        id: "text not null",
        course_id: "text not null",
        sheet_id: "text not null",
        mark_id: "integer not null",
        position: "integer not null",
        label: "text not null",
        text: "text not null",
        statement: "text not null",
        parts: "json not null",
        part_count: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "problems_by_sheet", on: "problems", columns: ["course_id", "sheet_id"] },
    {
      createTable: "problem_attempts",
      columns: {
        course_id: "text not null",
        person_id: "text not null",
        problem_id: "text not null",
        number: "integer not null",
        is_evidence: "flag not null",
        parts: "json not null",
        updated_at: "integer not null",
        finished_at: "integer",
      },
      key: ["course_id", "person_id", "problem_id", "number"],
    },
    { createIndex: "problem_attempts_by_person", on: "problem_attempts", columns: ["person_id"] },
  ]),
  migration("problems/0002-what-sheets-wait-for", [
    { addColumn: "material_ids", to: "problem_sheets", as: "json" },
    { addColumn: "is_released", to: "problem_sheets", as: "flag not null default 0" },
  ]),
  migration("problems/0003-earlier-files", [
    { addColumn: "earlier_hashes", to: "problem_sheets", as: "json" },
  ]),
  migration("problems/0004-sheet-texts", [
    { addColumn: "texts", to: "problem_sheets", as: "json" },
    { addColumn: "picture_texts", to: "problems", as: "json" },
  ]),
  migration("problems/0005-last-mark-id", [
    { addColumn: "last_mark_id", to: "problem_sheets", as: "integer not null default 0" },
  ]),
  migration("problems/0006-removed-marks", [
    { addColumn: "removed_marks", to: "problem_sheets", as: "json" },
  ]),
  migration("problems/0007-keys-to-review", [
    { addColumn: "needs_key_review", to: "problems", as: "flag not null default 0" },
    // 0.4 read mathematics differently. 0.5 marked the parts that it saved with `reader`.
    {
      moveRows: `update problems set needs_key_review = 1
        where parts not like '%"reader":%' and replace(parts, '"answer":""', '') like '%"answer":"%'`,
    },
  ]),
  migration("problems/0008-complete-marks", [
    // The marks that 0.4 saved lack these fields.
    {
      moveRows: `update problem_sheets
        set marks = replace(marks, '"markId":', '"offset":0,"area":null,"proposedAnswer":"","isProposed":false,"markId":')
        where marks not like '%"offset":%'`,
    },
  ]),
];
