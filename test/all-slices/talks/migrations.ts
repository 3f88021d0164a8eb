/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("talks/0001-initial", [
    {
      createTable: "talks",
      columns: {
        id: "text not null",
        course_id: "text not null",
        student_id: "text not null",
        title: "text not null",
        due_at: "integer not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "talks_by_course", on: "talks", columns: ["course_id"] },
  ]),
];
