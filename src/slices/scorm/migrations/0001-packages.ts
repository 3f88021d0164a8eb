/** SCORM packages, and how far students are in them. */
import type { Migration } from "#engines/store/port.ts";

export const packages: Migration = {
  name: "scorm/0001-packages",
  up: (schema) => [
    schema
      .createTable("scorm_packages")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("description", "text", (column) => column.notNull())
      .addColumn("standard", "text", (column) => column.notNull())
      .addColumn("parts", "text", (column) => column.notNull())
      .addColumn("points_max_hundredths", "integer", (column) => column.notNull())
      .addColumn("published", "integer", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("index_sha256", "text", (column) => column.notNull())
      .addColumn("index_bytes", "integer", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("scorm_packages_by_course").on("scorm_packages").columns(["course_id", "id"]),
    schema
      .createTable("scorm_attempts")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("package_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("part", "integer", (column) => column.notNull())
      .addColumn("data", "text", (column) => column.notNull())
      .addColumn("status", "text", (column) => column.notNull())
      .addColumn("score", "integer")
      .addColumn("finished_at", "integer")
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("scorm_attempts_by_student")
      .unique()
      .on("scorm_attempts")
      .columns(["course_id", "student_id", "package_id", "part"]),
    schema.createIndex("scorm_attempts_by_package").on("scorm_attempts").columns(["course_id", "package_id"]),
  ],
};
