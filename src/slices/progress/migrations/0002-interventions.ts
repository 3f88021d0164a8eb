/** What instructors did to help, and for whom. */
import type { Migration } from "#engines/store/port.ts";

export const interventions: Migration = {
  name: "progress/0002-interventions",
  up: (schema) => [
    schema
      .createTable("interventions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("action", "text", (column) => column.notNull())
      .addColumn("topic", "text", (column) => column.notNull())
      .addColumn("subject_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("body", "text", (column) => column.notNull())
      .addColumn("created_by", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull()),
    schema.createIndex("interventions_by_course").on("interventions").columns(["course_id", "id"]),
    schema
      .createTable("intervention_students")
      .addColumn("intervention_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("intervention_students_pk", ["intervention_id", "student_id"]),
    schema
      .createIndex("intervention_students_by_student")
      .on("intervention_students")
      .columns(["student_id"]),
  ],
};
