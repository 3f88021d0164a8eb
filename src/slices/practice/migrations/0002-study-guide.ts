/** What instructors have decided about key terms, and what students have reported. */
import type { Migration } from "#engines/store/port.ts";

export const studyGuide: Migration = {
  name: "practice/0002-study-guide",
  up: (schema) => [
    ...Object.entries({ term_id: "", skill_id: "", status: "suggested" }).map(([name, value]) =>
      schema
        .alterTable("practice_extracts")
        .addColumn(name, "text", (column) => column.notNull().defaultTo(value)),
    ),
    schema
      .alterTable("practice_sources")
      .addColumn("edition", "text", (column) => column.notNull().defaultTo("")),
    schema
      .createTable("practice_terms")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("decision", "text", (column) => column.notNull())
      .addColumn("term", "text", (column) => column.notNull())
      .addColumn("definition", "text", (column) => column.notNull())
      .addColumn("material_id", "text", (column) => column.notNull())
      .addColumn("heading", "text", (column) => column.notNull())
      .addColumn("skill_id", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_terms_key", ["course_id", "id"]),
    schema
      .createTable("practice_reports")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("subject_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_reports_key", ["course_id", "subject_id", "person_id"]),
    schema.createIndex("practice_reports_by_person").on("practice_reports").columns(["person_id"]),
  ],
};
