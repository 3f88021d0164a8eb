/** Surveys, who took part, and anonymous responses. */
import type { Migration } from "#engines/store/port.ts";

export const surveys: Migration = {
  name: "surveys/0001-surveys",
  up: (schema) => [
    schema
      .createTable("surveys")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("description", "text", (column) => column.notNull())
      .addColumn("questions", "text", (column) => column.notNull())
      .addColumn("anonymous", "integer", (column) => column.notNull())
      .addColumn("points_hundredths", "integer", (column) => column.notNull())
      .addColumn("published", "integer", (column) => column.notNull())
      .addColumn("ended_at", "integer")
      .addColumn("opens_at", "integer")
      .addColumn("closes_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("surveys_by_course").on("surveys").column("course_id"),
    schema
      .createTable("survey_participants")
      .addColumn("survey_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("answers", "text")
      .addPrimaryKeyConstraint("survey_participants_pk", ["survey_id", "student_id"]),
    schema.createIndex("survey_participants_by_student").on("survey_participants").column("student_id"),
    schema
      .createTable("survey_ballots")
      .addColumn("survey_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("answers", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("survey_ballots_pk", ["survey_id", "position"]),
  ],
};
