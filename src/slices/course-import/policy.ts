/** Packages have drafts and the keys of quizzes, so only people who teach the course import and export them. */
import { allow, allowIf, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { courseRow, manages, teaches } from "#slices/courses/api.ts";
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

/** Undoing deletes what the import has added, so a teaching assistant can only undo their own. */
export const mayUndoImport = importRows.policy(
  "manages the import's course, or teaches it and applied the import",
  ({ access, row }, { actor }) =>
    teaches(access)
      ? allowIf(
          manages(access) || row.applied_by === null || isPerson(actor, row.applied_by),
          "This can't be undone, so only an instructor can do it.",
        )
      : denyNotFound("import"),
);
