/** The outline has headings, because a section is a group of students. */
import type { Migration } from "#engines/store/port.ts";

export const headings: Migration = {
  name: "courses/0012-headings",
  up: (schema) => [
    schema.dropIndex("course_sections_by_course"),
    schema.alterTable("course_sections").renameTo("course_headings"),
    schema.createIndex("course_headings_by_course").on("course_headings").columns(["course_id", "position"]),
    schema.alterTable("course_modules").renameColumn("section_id", "heading_id"),
  ],
};
