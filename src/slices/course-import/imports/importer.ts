/** Imports a package into a course. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { importer, importFields } from "#kernel/imports/importer.ts";
import { studentIdsOf } from "#slices/courses/api.ts";
import { importRetentionMs, packageItemsMax } from "../schema.ts";
import type { CourseImportTables } from "../tables.ts";
import { courseApplier } from "./apply-lines.ts";
import { previewCourse } from "./preview.ts";

export const courseImporter = importer({
  contents: "course content",
  table: "course_imports",
  lineTable: "course_import_lines",
  holder: "course-import",
  names: {
    read: "course-import.readCourseImport",
    apply: "course-import.applyCourseImport",
    forget: "course-import.forgetCourseImports",
  },
  counts: { entries: "total", exact: "exact", degraded: "degraded", refused: "refused" },
  entriesMax: packageItemsMax,
  retentionMs: importRetentionMs,
  preview: previewCourse,
  applier: courseApplier,
  async show(db, rows) {
    const hasStudents = rows[0] !== undefined && (await studentIdsOf(db, rows[0].course_id)).size > 0;
    return rows.map((row) => ({
      importId: row.id,
      courseId: row.course_id,
      ...importFields(row),
      format: row.format,
      title: row.title,
      total: row.total,
      exact: row.exact,
      degraded: row.degraded,
      refused: row.refused,
      present: row.present,
      kinds: row.kinds,
      hasStudents,
      added: row.added,
      undo: row.undo_state,
      kept: row.kept,
    }));
  },
});

const importsOf = (db: Kysely<CourseImportTables>, courseId: string) =>
  db.selectFrom("course_imports").where("course_id", "=", courseId).where("applied_by", "is not", null);

/** How often imports have changed the course. A preview is only true while this stays the same. */
export async function importHistory(db: Kysely<CourseImportTables>, courseId: string): Promise<number> {
  const rows = await importsOf(db, courseId).select("undo_state").where("state", "!=", "applying").execute();
  return rows.length + rows.filter((row) => row.undo_state === "done").length;
}

/** Refuses while an import of the course is being applied or undone. */
export async function requireNoneRunning(db: Kysely<CourseImportTables>, courseId: string): Promise<void> {
  const running = await importsOf(db, courseId)
    .select("file_name")
    .where((each) => each.or([each("state", "=", "applying"), each("undo_state", "=", "running")]))
    .executeTakeFirst();
  if (running !== undefined)
    throw new Refusal(
      "another_import_runs",
      `${running.file_name} is being imported or undone. Wait until it's done.`,
    );
}
