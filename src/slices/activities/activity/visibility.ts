/** Who may know of an activity. For students, it doesn't exist if it's a draft, in a hidden module, in the trash, or for others. */

import type { Subject, Viewing } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import {
  belongs,
  hiddenModuleIds,
  loadAccessByCourse,
  notAssignedTo,
  studies,
  teaches,
} from "#slices/courses/api.ts";
import type { ActivityRow } from "../tables.ts";
import { activitiesByIds, anyActivitiesById } from "./rows.ts";

/** The activity that says who this one is for, and which module it's in. */
export const topIdOf = (row: Pick<ActivityRow, "id" | "parent_id">) => row.parent_id ?? row.id;

/** These rows and their parents, by id. */
export async function withParents(database: Database, rows: readonly ActivityRow[]) {
  const known = new Map(rows.map((row) => [row.id, row]));
  const missing = rows.map(topIdOf).filter((id) => !known.has(id));
  return new Map([...known, ...(await anyActivitiesById(database, missing))]);
}

/** Returns whether each of these activities is in a draft or removed module, or under a draft heading. */
export async function loadIsInHiddenModule(database: Database, rows: readonly ActivityRow[]) {
  const all = await withParents(database, rows);
  const courseIds = new Set(all.values().flatMap((row) => (row.module_id ? [row.course_id] : [])));
  const hidden = new Set(await hiddenModuleIds(database, [...courseIds].sort()));
  return (row: ActivityRow) => {
    const moduleId = all.get(topIdOf(row))?.module_id;
    return moduleId != null && hidden.has(moduleId);
  };
}

/** Returns whether students can see each of these activities, before asking who it's for. */
export async function loadVisibility(database: Database, rows: readonly ActivityRow[]) {
  const all = await withParents(database, rows);
  const isInHiddenModule = await loadIsInHiddenModule(database, [...all.values()]);
  const isShown = (row: ActivityRow | undefined) => row?.published === true && row.deleted_at === null;
  return (row: ActivityRow) => isShown(row) && isShown(all.get(topIdOf(row))) && !isInHiddenModule(row);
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

/** The rows that the actor may know of. Observers of a course only see the kinds that are `forObservers`. */
export async function knownTo<Row extends ActivityRow>(
  reader: Omit<Viewing, "now">,
  rows: readonly Row[],
  { forObservers = false } = {},
): Promise<Row[]> {
  if (rows.length === 0) return [];
  const { database, actor } = reader;
  const courseIds = [...new Set(rows.map((row) => row.course_id))];
  const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
  const accessTo = (row: Row) => accessByCourse.get(row.course_id) ?? ({ kind: "outsider" } as const);
  const untaught = rows.filter((row) => !teaches(accessTo(row)));
  const isVisible = await loadVisibility(database, untaught);
  const forOthers = new Set(untaught.length === 0 ? [] : await notAssignedTo(reader, courseIds));
  const isMember = forObservers ? belongs : studies;
  return rows.filter(
    (row) =>
      teaches(accessTo(row)) || (isMember(accessTo(row)) && isVisible(row) && !forOthers.has(topIdOf(row))),
  );
}

/** The `about` of a kind: its name, its page, and who sees it. */
export function activitySubject(
  kind: string,
  path: Subject["path"],
  audience: { readonly forObservers?: boolean } = {},
) {
  return {
    kind,
    keepsTitle: true,
    path,
    async seenBy(viewing, ids) {
      const seen = await knownTo(viewing, await activitiesByIds(viewing.database, ids, kind), audience);
      return new Map(seen.map((row) => [row.id, { courseId: row.course_id, title: row.title }]));
    },
  } satisfies Subject;
}

/** Names the activities of a kind, for the audit trail. List it under `things`. */
export function activityThing({ kind }: Pick<Subject, "kind">): ThingKind {
  return {
    kind,
    async named(database, ids) {
      const rows = [...(await anyActivitiesById(database, ids)).values()].filter((row) => row.kind === kind);
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  };
}
