/**
 * A group has the latest dates of its members, and work is for all of them if it's for one. When someone leaves, no submission
 * may become late, and no one may lose work that they took part in.
 */

import { replacedInJson } from "#base/json.ts";
import type { Dates } from "#contributions/assigned.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { groupsByIds } from "../groups/groups-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { loadAssigned } from "./assigned.ts";
import { decideDates } from "./dates.ts";
import { type AssignStep, isMissed, keep, loadProgress } from "./keep-work.ts";

/** Call it before anyone leaves a group. */
export async function keepGroupWork(step: AssignStep, groupId: string): Promise<void> {
  const { tx: database, slices, now } = step;
  const group = await loadGroup(database, groupId);
  if (group === null) return;
  const { courseId, ids, joinedAt, assigned } = group;
  const studentIds = [...joinedAt.keys()];
  const progressOf = await loadProgress(step, courseId, { ids: new Set(ids), studentIds });
  const firstDeadlines = new Map(
    await gather(ids, async (id) => {
      const main = await workProgress.of(slices)[0]?.mainDates({ database, slices }, courseId, id);
      return [[id, firstDeadline(main ?? {}, assigned.of(id, groupId))] as const];
    }),
  );
  await keepDates(step, group, (id, studentId) => {
    const { isStartSecret, isSubmitted, ownerId } = progressOf(id, studentId);
    // Anonymous work is kept whether or not it was submitted. Otherwise staff could take a member out to find out.
    if (isStartSecret || (isSubmitted && ownerId === groupId)) return true;
    // The others have relied on this member's dates once one of their own has passed. A visit after that leaves no trace.
    const first = firstDeadlines.get(id) ?? Infinity;
    return (joinedAt.get(studentId) ?? Infinity) <= first && first <= now;
  });
  for (const studentId of studentIds) {
    const missed = ids.filter(
      (id) =>
        assigned.isFor(id, studentId) &&
        !assigned.isOwn(id, studentId) &&
        isMissed({ ...progressOf(id, studentId), since: assigned.since(id, studentId) }, now),
    );
    const kept = missed.map((id) => ({ id, assigneeIds: [], since: 0, wasOverdue: true as const }));
    await keep(step, courseId, studentId, kept);
  }
}

/** Like `keepGroupWork`, for an account that is erased or merged. Its submissions are already gone, so all of its dates are kept. */
export async function keepAllGroupWork(
  step: Pick<AssignStep, "tx" | "newId">,
  groupId: string,
): Promise<void> {
  const group = await loadGroup(step.tx, groupId);
  if (group !== null) await keepDates(step, group, () => true);
}

/** Call it when accounts are merged, before their rows move. A group may have kept the dates that `from` has by name. */
export async function mergeKeptDates(database: Database, { from, into }: AccountMerge): Promise<void> {
  const tx = tablesOf<CoursesTables>(database);
  const rows = await tx
    .selectFrom("kept_activities")
    .select(["id", "activities"])
    .where("course_id", "in", tx.selectFrom("assignees").select("course_id").where("assignee_id", "=", from))
    .execute();
  for (const { id, activities } of rows)
    if (activities.some(({ assigneeIds }) => assigneeIds.includes(from)))
      await tx
        .updateTable("kept_activities")
        .set({ activities: replacedInJson(activities, (json) => json.replaceAll(from, into)) })
        .where("id", "=", id)
        .execute();
}

type Group = NonNullable<Awaited<ReturnType<typeof loadGroup>>>;

/** A group with its members, and the `ids` of its activities that have assignees. Null if there are none. */
async function loadGroup(database: Database, groupId: string) {
  const db = tablesOf<CoursesTables>(database);
  const group = (await groupsByIds(db, [groupId])).get(groupId);
  if (group === undefined) return null;
  const activities = await db
    .selectFrom("assigned_activities")
    .select("id")
    .where("course_id", "=", group.courseId)
    .where("group_set_id", "=", group.groupSetId)
    .execute();
  if (activities.length === 0) return null;
  const members = await db
    .selectFrom("group_members")
    .select(["person_id", "since"])
    .where("group_id", "=", groupId)
    .execute();
  return {
    ...group,
    ids: activities.map(({ id }) => id),
    joinedAt: new Map(members.map((row) => [row.person_id, row.since])),
    assigned: await loadAssigned(db, [group.courseId]),
  };
}

/** The earliest deadline that any of these dates has by itself. */
function firstDeadline(main: Partial<Dates>, all: readonly Dates[]): number {
  const dates = all.map((own) => decideDates(main, [own]));
  return Math.min(...dates.map(({ dueAt, closesAt }) => dueAt ?? closesAt ?? Infinity));
}

/** The group keeps the dates of the members that `isKept` accepts, and each of those keeps the others' as optional. */
async function keepDates(
  step: Pick<AssignStep, "tx" | "newId">,
  { courseId, groupId, ids, joinedAt, assigned }: Group,
  isKept: (id: string, studentId: string) => boolean,
): Promise<void> {
  const studentIds = [...joinedAt.keys()];
  const shared = ids.flatMap((id) => {
    const all = studentIds.flatMap((each) => (isKept(id, each) ? assigned.assigneeIds(id, each) : []));
    return all.length === 0 ? [] : { id, assigneeIds: [...new Set(all)], since: 0 };
  });
  await keep(step, courseId, groupId, shared);
  for (const studentId of studentIds) {
    const kept = shared.flatMap((each) => {
      const own = assigned.assigneeIds(each.id, studentId);
      // Dates by name always win, so there is nothing to keep for those students.
      const needsOthers = !own.includes(studentId) && each.assigneeIds.some((other) => !own.includes(other));
      return needsOthers && isKept(each.id, studentId) ? { ...each, isOptional: true as const } : [];
    });
    await keep(step, courseId, studentId, kept);
  }
}
