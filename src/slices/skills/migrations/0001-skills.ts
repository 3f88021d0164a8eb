/** Skills, what tests them, and the stored mastery of classes. */
import type { Migration } from "#engines/store/port.ts";

export const skills: Migration = {
  name: "skills/0001-skills",
  up: (schema) => [
    schema
      .createTable("skills")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("origin", "text", (column) => column.notNull())
      .addColumn("module_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("sources", "text", (column) => column.notNull())
      .addColumn("prerequisites", "text", (column) => column.notNull())
      .addColumn("edited", "text", (column) => column.notNull())
      .addColumn("removed_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("skills_by_course").on("skills").columns(["course_id"]),
    schema
      .createTable("skill_matches")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("task_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("skill_id", "text")
      .addColumn("is_manual", "integer", (column) => column.notNull())
      .addColumn("fingerprint", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("skill_matches_key", ["course_id", "task_id"]),
    schema
      .createTable("skill_courses")
      .addColumn("course_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("counts", "text", (column) => column.notNull()),
    schema
      .createTable("student_mastery")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("skills", "text", (column) => column.notNull())
      .addColumn("days", "text", (column) => column.notNull())
      .addColumn("calculated_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("student_mastery_key", ["course_id", "person_id"]),
    schema.createIndex("student_mastery_by_person").on("student_mastery").columns(["person_id"]),
    schema
      .createTable("skill_updates")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("due_at", "integer", (column) => column.notNull())
      .addColumn("requests", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("skill_updates_key", ["course_id", "kind", "person_id"]),
    schema.createIndex("skill_updates_by_time").on("skill_updates").columns(["due_at"]),
    schema
      .createTable("personalization_opt_outs")
      .addColumn("person_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("since_at", "integer", (column) => column.notNull()),
  ],
};
