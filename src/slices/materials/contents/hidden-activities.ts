/** A module that students can't see hides its assignments and quizzes, even if they're published. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { hiddenModuleIds } from "#slices/courses/api.ts";
import type { MaterialsTables } from "../tables.ts";

/** The activities of these courses that are in a draft or removed module, or under a draft heading. Maps each to its module. */
export async function hiddenActivities(
  database: Database,
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const ids = [...new Set(courseIds)].sort();
  const moduleIds = await hiddenModuleIds(database, ids);
  if (moduleIds.length === 0) return new Map();
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("course_assignments")
    .select(["assignment_id", "module_id"])
    .where("course_id", "in", ids)
    .where("module_id", "in", moduleIds)
    .execute();
  return new Map(rows.map((row) => [row.assignment_id, row.module_id]));
}

interface ActivityRow {
  readonly id: string;
  readonly course_id: string;
  readonly published: boolean;
}

/** Returns whether students can see each of these assignments or quizzes: it's published, and no module hides it. */
export async function loadVisibility(
  database: Database,
  rows: readonly ActivityRow[],
): Promise<(row: ActivityRow) => boolean> {
  const courseIds = rows.flatMap((row) => (row.published ? row.course_id : []));
  const hidden = await hiddenActivities(database, courseIds);
  return (row) => row.published && !hidden.has(row.id);
}

/** `loadVisibility` for one row. */
export async function isVisibleToStudents(database: Database, row: ActivityRow): Promise<boolean> {
  return (await loadVisibility(database, [row]))(row);
}

/** The rows that students can see. */
export async function visibleToStudents<Row extends ActivityRow>(
  database: Database,
  rows: readonly Row[],
): Promise<Row[]> {
  return rows.filter(await loadVisibility(database, rows));
}

/** For copying a course: each row with the module that hides it, or null. */
export async function withHiddenModules<Row extends ActivityRow>(
  database: Database,
  courseId: string,
  rows: readonly Row[],
) {
  const hidden = await hiddenActivities(database, [courseId]);
  return rows.map((row) => ({ ...row, hiddenModuleId: hidden.get(row.id) ?? null }));
}
