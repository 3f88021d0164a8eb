/** Classes in a room, marks for attendance, and its column in the gradebook. */
import type { Migration } from "#engines/store/port.ts";

export const rollCall: Migration = {
  name: "live-classes/0003-roll-call",
  up: (schema) => [
    schema.alterTable("live_classes").addColumn("in_room", "integer"),
    schema.alterTable("live_classes").addColumn("code_secret", "text"),
    schema.alterTable("live_classes").addColumn("network_only", "integer"),
    schema
      .createTable("attendance_marks")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("status", "text", (column) => column.notNull())
      .addColumn("marked_by", "text")
      .addPrimaryKeyConstraint("attendance_marks_pk", ["class_id", "person_id"]),
    schema.createIndex("attendance_marks_by_person").on("attendance_marks").column("person_id"),
    schema
      .createTable("attendance_columns")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("points", "integer", (column) => column.notNull()),
    schema.createIndex("attendance_columns_by_course").on("attendance_columns").column("course_id").unique(),
  ],
};
