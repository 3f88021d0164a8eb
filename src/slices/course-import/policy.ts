/** Packages have drafts and the keys of quizzes, so only people who teach the course import and export them. */
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, teaches } from "#slices/courses/api.ts";
import type { CourseImportTables } from "./tables.ts";

const importRows = courseRow<CourseImportTables>()({
  table: "course_imports",
  noun: "import",
  idField: "importId",
});

/** Everyone who teaches the course, no matter who uploaded the package. */
export const isStaffOfImport = importRows.policy("teaches the import's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("import"),
);
