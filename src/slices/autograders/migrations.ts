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
  // It has this number so that it runs after `assignments/0006`.
  migration("autograders/0007-move-test-points-to-scores", [
    // 0.4 took the score out of the grade each time. This does it one last time, and the sum stays the same.
    {
      moveRows: `insert into scores (work_id, student_id, attempt, part_id, activity_id, course_id, source, hundredths,
          hundredths_max, replaces_tests, waives_lateness, graded_by, graded_at, feedback)
        select work_id, student_id, attempt, 'tests', activity_id, course_id, 'tests',
          case when tests < 0 then 0 when tests > hundredths_max then hundredths_max else tests end,
          hundredths_max, 0, 0, graded_by, graded_at, ''
        from (
          select own.*, case
              when run.grade_hundredths is not null and (own.deductions is not null or own.hundredths = run.grade_hundredths)
              then run.grade_hundredths - run.hand_hundredths else run.score_hundredths end as tests
          from scores as own join test_runs as run on run.submission_id = own.work_id and run.attempt = own.attempt
          where own.levels is null and own.hundredths <= own.hundredths_max and not (own.deductions is not null and exists (
            select 1 from scores as other
            where other.work_id = own.work_id and other.attempt = own.attempt and other.hundredths <> own.hundredths))
        ) as found where tests is not null and (hundredths > 0 or tests <= 0 or deductions is not null)`,
    },
    {
      moveRows: `update scores set hundredths = scores.hundredths - tests.hundredths, replaces_tests = 0
        from scores as tests
        where scores.source = 'grader' and tests.source = 'tests' and tests.work_id = scores.work_id
          and tests.student_id = scores.student_id and tests.attempt = scores.attempt`,
    },
    // Where no grader added anything, only the tests' part remains.
    {
      moveRows: `delete from scores
        where source = 'grader' and replaces_tests = 0 and hundredths = 0 and deductions is null and feedback = ''
          and waives_lateness = 0 and not exists (
            select 1 from scores as other
            where other.work_id = scores.work_id and other.student_id = scores.student_id and other.attempt <> scores.attempt)`,
    },
    { dropColumn: "grade_hundredths", from: "test_runs" },
    { dropColumn: "hand_hundredths", from: "test_runs" },
  ]),
  migration("autograders/0008-main-file-and-extra-credit", [
    { addColumn: "extra_hundredths", to: "test_runs", as: "integer" },
    { addColumn: "main_file", to: "test_runs", as: "text" },
  ]),
];
