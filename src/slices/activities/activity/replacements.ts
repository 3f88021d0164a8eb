/** Work that replaces other work: which settings can be saved, and which of the saved ones apply now. */

import type { Database } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { everyoneElse, loadAssigned } from "#slices/courses/api.ts";
import type { Replacement } from "../schema.ts";
import type { ActivityRow } from "../tables.ts";
import { activitiesIn, allActivitiesIn, setActivity } from "./rows.ts";

/**
 * The most activities in a course that can replace one of several grades. Calculating a total tries every combination of their
 * choices.
 */
const choosersMax = 2;

const isMakeUp = ({ replaces }: Pick<ActivityRow, "replaces">) => replaces?.rule === "make_up";
const isChooser = ({ replaces }: ActivityRow) => (replaces?.activityIds.length ?? 0) > 1;

/**
 * What each of a course's activities replaces, by id. `activities` are those outside the trash. A setting can name work
 * that is gone, and an import can bring any setting, so what `saveReplaces` would refuse now is left out.
 */
export function replacementsIn(activities: readonly ActivityRow[]): ReadonlyMap<string, Replacement> {
  const graded = activities.filter((row) => row.graded);
  const replaceable = new Set(graded.flatMap((row) => (isMakeUp(row) ? [] : row.id)));
  const choosers = graded.flatMap((row) => (isChooser(row) ? row.id : [])).sort();
  return new Map(
    graded.flatMap(({ id, replaces }) => {
      if (!replaces || choosers.indexOf(id) >= choosersMax) return [];
      const activityIds = replaces.activityIds.filter((other) => other !== id && replaceable.has(other));
      return activityIds.length === 0 ? [] : [[id, { rule: replaces.rule, activityIds }] as const];
    }),
  );
}

/** The id of the work that this is a make-up for, if it is one. */
export const originalIdOf = (replacement: Replacement | undefined) =>
  replacement?.rule === "make_up" ? replacement.activityIds[0] : undefined;

/** Saves what an activity replaces, or that it replaces nothing. Does nothing for undefined. */
export async function saveReplaces(
  tx: Database,
  row: ActivityRow,
  replaces: Replacement | null | undefined,
): Promise<void> {
  if (replaces === undefined) return;
  if (replaces !== null) {
    // The trash is included, so that restoring something can't make a chain.
    const others = (await allActivitiesIn(tx, [row.course_id])).filter(({ id }) => id !== row.id);
    const problem = problemOf({ ...row, replaces }, others);
    if (problem !== null) throw invalidField("replaces", problem);
  }
  await setActivity(tx, row.id, { replaces, duplicate_of_id: null });
}

function problemOf(row: ActivityRow, others: readonly ActivityRow[]): string | null {
  const named = (row.replaces?.activityIds ?? []).map((id) =>
    others.find((other) => other.id === id && other.graded && other.deleted_at === null),
  );
  if (!row.graded) return `“${row.title}” isn't graded, so it can't replace anything.`;
  if (named.includes(undefined)) return "Choose other graded work of this course.";
  const makeUp = named.find((other) => other !== undefined && isMakeUp(other));
  if (makeUp !== undefined) return `“${makeUp.title}” is a make-up. Choose its original instead.`;
  const replacing = others.find(({ replaces }) => replaces?.activityIds.includes(row.id));
  if (isMakeUp(row) && replacing !== undefined)
    return `“${replacing.title}” replaces this work, so it can't be a make-up. Change that first.`;
  if (
    isChooser(row) &&
    others.filter((other) => other.deleted_at === null && isChooser(other)).length >= choosersMax
  )
    return `At most ${choosersMax} activities of a course can replace one of several grades.`;
  return null;
}

/**
 * Returns a function that finds the original of a duplicate that is probably meant as a make-up: it's only for some
 * students, and they still have the original too. `rows` are of one course.
 */
export async function loadSuggestedOriginals(database: Database, rows: readonly ActivityRow[]) {
  const courseIds = [...new Set(rows.flatMap((row) => (row.duplicate_of_id ? row.course_id : [])))];
  if (courseIds.length === 0) return () => undefined;
  const activities = await activitiesIn(database, courseIds);
  const assigned = await loadAssigned(database, courseIds);
  return (row: ActivityRow): ActivityRow | undefined => {
    const copied = activities.find(({ id }) => id === row.duplicate_of_id);
    const originalId = originalIdOf(copied?.replaces ?? undefined) ?? copied?.id;
    const original = activities.find(({ id, graded }) => id === originalId && graded);
    if (original === undefined || !row.graded || assigned.isFor(row.id, everyoneElse)) return undefined;
    const hasBoth = (ownerId: string) => [row, original].every(({ id }) => assigned.isFor(id, ownerId));
    return assigned.ownerIds().some(hasBoth) ? original : undefined;
  };
}
