/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("autograders/0001-first-tables", [
    {
      createTable: "autograders",
      columns: {
        assignment_id: "text not null",
        course_id: "text not null",
        version: "integer not null",
        edition: "integer not null",
        program: "json",
        seconds: "integer not null",
        mebibytes: "integer not null",
        runs_per_day: "integer",
      },
      key: ["assignment_id"],
    },
    { createIndex: "autograders_by_course", on: "autograders", columns: ["course_id"] },
    {
      createTable: "autograder_files",
      columns: {
        assignment_id: "text not null",
        name: "text not null",
        course_id: "text not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
      },
      key: ["assignment_id", "name"],
    },
    { createIndex: "autograder_files_by_course", on: "autograder_files", columns: ["course_id"] },
    {
      createTable: "test_runs",
      columns: {
        submission_id: "text not null",
        attempt: "integer not null",
        course_id: "text not null",
        assignment_id: "text not null",
        state: "text not null",
        is_rerun: "flag not null",
        ticket: "text not null",
        interruptions: "integer not null",
        is_withheld: "flag not null",
        edition: "integer",
        score_hundredths: "integer",
        failure: "text",
        results: "json",
        grade_hundredths: "integer",
        hand_hundredths: "integer",
      },
      key: ["submission_id", "attempt"],
    },
    { createIndex: "test_runs_by_course", on: "test_runs", columns: ["course_id"] },
    {
      createIndex: "test_runs_in_line",
      on: "test_runs",
      columns: ["assignment_id", "state", "is_rerun", "ticket"],
    },
    { createIndex: "test_runs_stalled", on: "test_runs", columns: ["ticket"], where: "state = 'stalled'" },
    {
      createTable: "runner_state",
      columns: { id: "integer not null", status: "json", accepted: "json not null", check_at: "integer" },
      key: ["id"],
    },
  ]),
];
