/** Sections, the links and rosters that fill them, and assistants who are limited to theirs. */
import type { Migration } from "#engines/store/port.ts";

export const sections: Migration = {
  name: "courses/0013-sections",
  up: (schema) => [
    // Not `course_sections`: during an upgrade, older nodes look for headings there.
    schema
      .createTable("sections")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("name_key", "text", (column) => column.notNull()),
    schema.createIndex("sections_by_course").on("sections").columns(["course_id", "name_key"]).unique(),
    schema
      .createTable("section_members")
      .addColumn("section_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("section_members_pk", ["section_id", "person_id"]),
    schema.createIndex("section_members_by_course").on("section_members").columns(["course_id"]),
    schema.createIndex("section_members_by_person").on("section_members").columns(["person_id", "course_id"]),
    schema.alterTable("enrollments").addColumn("limited", "integer"),
    schema.alterTable("course_links").addColumn("section_id", "text"),
    schema.alterTable("roster_import_rows").addColumn("sections", "text"),
    schema.alterTable("course_roster").addColumn("sections", "text"),
  ],
};
