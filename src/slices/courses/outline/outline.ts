/** The outline of a course: its headings and their modules, in order. */

import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CourseHeading, CourseModule, CourseOutline } from "../schema.ts";
import type { CourseHeadingsTable, CourseModulesTable, CoursesTables } from "../tables.ts";

const outlineRows = oncePerSnapshot(async (database, courseId: string) => {
  const db = tablesOf<CoursesTables>(database);
  const headingRows = await db
    .selectFrom("course_headings")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("position")
    .orderBy("id")
    .execute();
  const moduleRows = await db
    .selectFrom("course_modules")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .orderBy("position")
    .orderBy("id")
    .execute();
  return { headingRows, moduleRows };
});

/**
 * The outline with drafts for instructors, and without them for everyone else. Modules under a draft heading are drafts
 * too. Modules without a heading come first.
 */
export async function outlineOf(
  database: Database,
  courseId: string,
  { drafts }: { readonly drafts: boolean },
): Promise<CourseOutline> {
  const { headingRows, moduleRows } = await outlineRows(database, courseId);
  const isSeen = ({ published }: { readonly published: boolean }) => drafts || published;
  const modulesIn = (headingId: string | null) =>
    moduleRows.filter((row) => row.heading_id === headingId && isSeen(row)).map(moduleOfRow);
  return {
    courseId,
    modules: modulesIn(null),
    headings: headingRows.filter(isSeen).map((row) => ({ ...headingOfRow(row), modules: modulesIn(row.id) })),
  };
}

/** The modules that students see in the outline. */
export async function shownModuleIds(database: Database, courseId: string): Promise<string[]> {
  const { modules, headings } = await outlineOf(database, courseId, { drafts: false });
  return [...modules, ...headings.flatMap((heading) => heading.modules)].map(({ moduleId }) => moduleId);
}

/** The modules of these courses that students don't see: drafts, those under a draft heading, and removed ones. */
export const hiddenModuleIds = oncePerSnapshot(async (database, courseIds: readonly string[]) => {
  if (courseIds.length === 0) return [];
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("course_modules as module")
    .leftJoin("course_headings as heading", "heading.id", "module.heading_id")
    .select("module.id")
    .where("module.course_id", "in", courseIds)
    .where((each) =>
      each.or([
        each("module.published", "=", false),
        each("heading.published", "=", false),
        each("module.removed_at", "is not", null),
      ]),
    )
    .execute();
  return rows.map(({ id }) => id);
});

/** The removed modules, latest first. */
export async function removedModules(database: Database, courseId: string): Promise<CourseModule[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("course_modules")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("removed_at", "is not", null)
    .orderBy("removed_at", "desc")
    .orderBy("id", "desc")
    .execute();
  return rows.map(moduleOfRow);
}

/** What other slices need to know about a module. */
export interface ModuleInOutline {
  readonly moduleId: string;
  readonly courseId: string;
  readonly title: string;
  /** Whether students see it: it is published, under a published heading, and not removed. */
  readonly isSeen: boolean;
  readonly isRemoved: boolean;
}

/** The module with this id, even if removed, or null. */
export async function moduleOf(database: Database, moduleId: string): Promise<ModuleInOutline | null> {
  const db = tablesOf<CoursesTables>(database);
  const row = await db
    .selectFrom("course_modules")
    .leftJoin("course_headings", "course_headings.id", "course_modules.heading_id")
    .select([
      "course_modules.course_id as courseId",
      "course_modules.title as title",
      "course_modules.published as published",
      "course_modules.removed_at as removedAt",
      "course_headings.published as headingPublished",
    ])
    .where("course_modules.id", "=", moduleId)
    .executeTakeFirst();
  if (row === undefined) return null;
  const { courseId, title, removedAt } = row;
  const isRemoved = removedAt !== null;
  const isSeen = !isRemoved && row.published && row.headingPublished !== false;
  return { moduleId, courseId, title, isSeen, isRemoved };
}

/** Whether students see this module of a published course. An empty id means the general contents. */
export async function studentsSeeModule(
  database: Database,
  { courseId, moduleId }: { readonly courseId: string; readonly moduleId: string },
): Promise<boolean> {
  const course = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("id")
    .where("id", "=", courseId)
    .where("published", "=", true)
    .executeTakeFirst();
  if (course === undefined) return false;
  return moduleId === "" || ((await moduleOf(database, moduleId))?.isSeen ?? false);
}

export function headingOfRow(row: CourseHeadingsTable): CourseHeading {
  return {
    headingId: row.id,
    courseId: row.course_id,
    title: row.title,
    state: row.published ? "published" : "draft",
    version: row.version,
  };
}

export function moduleOfRow(row: CourseModulesTable): CourseModule {
  return {
    moduleId: row.id,
    courseId: row.course_id,
    headingId: row.heading_id,
    title: row.title,
    summary: row.summary,
    state: row.published ? "published" : "draft",
    version: row.version,
    removedAt: row.removed_at,
  };
}
