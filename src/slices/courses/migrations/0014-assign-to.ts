/** Who an activity is for, and their dates. */
import type { Migration } from "#engines/store/port.ts";

export const assignTo: Migration = {
  name: "courses/0014-assign-to",
  up: (schema) => [
    schema
      .createTable("assigned_activities")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("everyone_else", "integer", (column) => column.notNull())
      .addColumn("group_set_id", "text"),
    schema.createIndex("assigned_activities_by_course").on("assigned_activities").columns(["course_id"]),
    schema
      .createTable("assignees")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("activity_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("assignee_id", "text", (column) => column.notNull())
      .addColumn("opens_at", "integer")
      .addColumn("due_at", "integer")
      .addColumn("closes_at", "integer"),
    schema
      .createIndex("assignees_by_activity")
      .on("assignees")
      .columns(["activity_id", "assignee_id"])
      .unique(),
    schema.createIndex("assignees_by_course").on("assignees").columns(["course_id"]),
    schema.createIndex("assignees_by_due_date").on("assignees").columns(["due_at"]),
    schema.createIndex("assignees_by_closing").on("assignees").columns(["closes_at"]),
    schema
      .createTable("kept_activities")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("activities", "text", (column) => column.notNull()),
    schema
      .createIndex("kept_activities_by_course")
      .on("kept_activities")
      .columns(["course_id", "student_id"]),
  ],
};
