/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("scorm/0001-initial", [
    {
      createTable: "scorm_packages",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        description: "text not null",
        standard: "text not null",
        parts: "json not null",
        points_max_hundredths: "integer not null",
        published: "flag not null",
        file_name: "text not null",
        media_type: "text not null",
        bytes: "integer not null",
        sha256: "text not null",
        index_sha256: "text not null",
        index_bytes: "integer not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        is_graded: "flag not null default 1",
      },
      key: ["id"],
    },
    { createIndex: "scorm_packages_by_course", on: "scorm_packages", columns: ["course_id", "id"] },
    {
      createTable: "scorm_attempts",
      columns: {
        id: "text not null",
        course_id: "text not null",
        package_id: "text not null",
        student_id: "text not null",
        part: "integer not null",
        data: "json not null",
        status: "text not null",
        score: "integer",
        finished_at: "integer",
        updated_at: "integer not null",
        is_final: "flag not null default 0",
      },
      key: ["id"],
    },
    {
      createIndex: "scorm_attempts_by_student",
      on: "scorm_attempts",
      columns: ["course_id", "student_id", "package_id", "part"],
      isUnique: true,
    },
    { createIndex: "scorm_attempts_by_package", on: "scorm_attempts", columns: ["course_id", "package_id"] },
  ]),
  migration("scorm/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, graded, points_max_hundredths, in_total)
        select own.id, own.course_id, 'scorm_package', own.title, own.published, own.version,
          own.updated_by, own.updated_at, '', case when own.points_max_hundredths > 0 then 1 else 0 end,
          own.points_max_hundredths, own.is_graded
        from scorm_packages as own`,
    },
    ...dropColumns("scorm_packages", [
      "title",
      "points_max_hundredths",
      "published",
      "is_graded",
      "version",
      "updated_by",
      "updated_at",
    ]),
  ]),
  migration("scorm/0003-keep-earlier-results", [
    { addColumn: "earlier_results", to: "scorm_attempts", as: "json not null default '[]'" },
  ]),
];
