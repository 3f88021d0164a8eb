/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("progress/0001-initial", [
    {
      createTable: "today_visits",
      columns: { person_id: "text not null", since_at: "integer", seen_at: "integer not null" },
      key: ["person_id"],
    },
    {
      createTable: "interventions",
      columns: {
        id: "text not null",
        course_id: "text not null",
        action: "text not null",
        topic: "text not null",
        subject_id: "text not null",
        title: "text not null",
        body: "text not null",
        created_by: "text not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "interventions_by_course", on: "interventions", columns: ["course_id", "id"] },
    {
      createTable: "intervention_students",
      columns: { intervention_id: "text not null", student_id: "text not null" },
      key: ["intervention_id", "student_id"],
    },
    { createIndex: "intervention_students_by_student", on: "intervention_students", columns: ["student_id"] },
  ]),
];
