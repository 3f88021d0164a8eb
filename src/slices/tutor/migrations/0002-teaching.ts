/** The tutor's rules for the school, courses and graded work, and the answers that instructors write. */
import type { CreateTableBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

const versioned = (table: CreateTableBuilder<string, string>) =>
  table
    .addColumn("version", "integer", (column) => column.notNull())
    .addColumn("updated_by", "text", (column) => column.notNull())
    .addColumn("updated_at", "integer", (column) => column.notNull());

export const teaching: Migration = {
  name: "tutor/0002-teaching",
  up: (schema) => [
    schema
      .createTable("tutor_school_rules")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("enabled", "integer", (column) => column.notNull())
      .addColumn("stages", "text", (column) => column.notNull())
      .addColumn("courses_choose_stages", "integer", (column) => column.notNull())
      .addColumn("names_shown_at", "integer")
      .addColumn("support_contact", "text", (column) => column.notNull())
      .$call(versioned),
    schema
      .createTable("tutor_course_rules")
      .addColumn("course_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("enabled", "integer", (column) => column.notNull())
      .addColumn("stages", "text", (column) => column.notNull())
      .$call(versioned),
    schema
      .createTable("tutor_work_modes")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("mode", "text", (column) => column.notNull()),
    schema.createIndex("tutor_work_modes_by_course").on("tutor_work_modes").columns(["course_id", "mode"]),
    schema
      .createTable("course_answers")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("question", "text", (column) => column.notNull())
      .addColumn("answer", "text", (column) => column.notNull())
      .addColumn("question_key", "text")
      .$call(versioned),
    schema.createIndex("course_answers_by_course").on("course_answers").columns(["course_id", "id"]),
  ],
};
