/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("grading/0001-first-tables", [
    {
      createTable: "scores",
      columns: {
        work_id: "text not null",
        student_id: "text not null",
        attempt: "integer not null",
        part_id: "text not null",
        activity_id: "text not null",
        course_id: "text not null",
        source: "text not null",
        hundredths: "integer not null",
        hundredths_max: "integer not null",
        replaces_tests: "flag not null",
        waives_lateness: "flag not null",
        rubric_version: "integer",
        graded_by: "text not null",
        graded_at: "integer not null",
        levels: "json",
        deductions: "json",
        feedback: "text not null",
      },
      key: ["work_id", "student_id", "attempt", "part_id"],
    },
    { createIndex: "scores_by_activity", on: "scores", columns: ["activity_id", "work_id"] },
    { createIndex: "scores_by_course", on: "scores", columns: ["course_id"] },
    { createIndex: "scores_by_student", on: "scores", columns: ["student_id"] },
    {
      createTable: "part_deductions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        activity_id: "text not null",
        part_id: "text not null",
        position: "integer not null",
        title: "text not null",
        hundredths: "integer not null",
        is_used: "flag not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "part_deductions_by_part",
      on: "part_deductions",
      columns: ["activity_id", "part_id", "position"],
      isUnique: true,
    },
    { createIndex: "part_deductions_by_course", on: "part_deductions", columns: ["course_id"] },
  ]),
];
