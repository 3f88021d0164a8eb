/**
 * A group has the latest dates of its members, and work is for all of them if it's for one. When someone leaves, no submission
 * may become late, and no one may lose work that they took part in.
 */

import type { School } from "#contributions/subject.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { groupsByIds } from "../groups/groups-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { loadAssigned } from "./assigned.ts";
import { decideDates } from "./dates.ts";
import { type AssignStep, isMissed, type KeepStep, keep, loadProgress } from "./keep-work.ts";
import type { KeptActivity } from "./tables.ts";

/**
 * Call it before a member leaves a group. Omit `leaverId` when the group is deleted. `isStaying` is for a merge, when the person
 * stays in the group with their other account. Then the group loses no dates that it relies on now, however late a member joined.
 */
export async function keepGroupWork(
  step: AssignStep,
  groupId: string,
  leaverId?: string,
  { isStaying = false } = {},
): Promise<void> {
  const { tx: database, slices, now } = step;
  const group = await loadGroup(database, groupId);
  if (group === null) return;
  const { courseId, ids, joinedAt, assigned } = group;
  const studentIds = [...joinedAt.keys()];
  const progressOf = await loadProgress(step, courseId, { ids: new Set(ids), studentIds });
  const deadlines = new Map(
    await gather(ids, async (id) => [[id, await earlierDeadlines({ database, slices }, group, id)] as const]),
  );
  await keepDates(step, group, (id, studentId) => {
    const earlier = deadlines.get(id);
    // Work in the trash has no deadlines to compare. For anonymous work we must not ask who has submitted it, or staff could
    // take a member out to find out.
    if (earlier === undefined || progressOf(id, studentId).isStartSecret) return true;
    const since = joinedAt.get(studentId) ?? Infinity;
    const tookPart = studentIds.some((each) => {
      const { isSubmitted, ownerId, submittedAt } = progressOf(id, each);
      return isSubmitted && ownerId === groupId && (each === studentId || (submittedAt ?? 0) > since);
    });
    // If another member's deadline passed while this one was in the group, the group has relied on this member's later dates.
    return tookPart || earlier.some((at) => (isStaying || since <= at) && at <= now);
  });
  const staying = leaverId === undefined ? [] : studentIds.filter((each) => each !== leaverId);
  for (const studentId of studentIds) {
    const throughGroup = ids.filter((id) => assigned.isFor(id, studentId) && !assigned.isOwn(id, studentId));
    const kept = throughGroup.flatMap((id): KeptActivity[] => {
      const progress = progressOf(id, studentId);
      const hasDraft = progress.isStarted && !progress.isSubmitted && !progress.isStartSecret;
      // If the work was only the group's through the member who leaves, the others keep it so that they can reach their draft.
      const keepsDraft =
        hasDraft &&
        staying.includes(studentId) &&
        staying.every((each) => assigned.assigneeIds(id, each).length === 0);
      const wasOverdue = isMissed({ ...progress, since: assigned.since(id, studentId) }, now);
      return [
        ...(keepsDraft
          ? [
              {
                id,
                assigneeIds: assigned.sharedAssigneeIds(id, groupId),
                since: 0,
                isOptional: true as const,
                groupId,
              },
            ]
          : []),
        ...(wasOverdue ? [{ id, assigneeIds: [], since: 0, wasOverdue }] : []),
      ];
    });
    await keep(step, courseId, studentId, kept);
  }
}

/**
 * Like `keepGroupWork`, for an account that is erased or merged. Its submissions are already gone, so the group and the other
 * members keep all of its dates. The account itself keeps nothing.
 */
export async function keepAllGroupWork(step: KeepStep, groupId: string, accountId: string): Promise<void> {
  const group = await loadGroup(step.tx, groupId);
  if (group !== null) await keepDates(step, group, () => true, accountId);
}

/**
 * Groups may have kept the dates that the student `from` has or had by name. This makes them refer to `into`, in the activities
 * that `isWanted` accepts. Call it before the student's rows in `assignees` change. Returns whether any had kept them.
 */
export async function moveKeptDates(
  database: Database,
  { from, into }: Pick<AccountMerge, "from" | "into">,
  courseIds: readonly string[],
  isWanted: (activityId: string) => boolean = () => true,
): Promise<boolean> {
  if (courseIds.length === 0) return false;
  const tx = tablesOf<CoursesTables>(database);
  const all = await tx
    .selectFrom("kept_activities")
    .select(["id", "activities"])
    .where("course_id", "in", courseIds)
    .execute();
  const isMoved = ({ id, assigneeIds }: KeptActivity) => isWanted(id) && assigneeIds.includes(from);
  const moved = (kept: KeptActivity) =>
    isMoved(kept) ? { ...kept, assigneeIds: kept.assigneeIds.map((id) => (id === from ? into : id)) } : kept;
  const rows = all.filter(({ activities }) => activities.some(isMoved));
  for (const { id, activities } of rows)
    await tx
      .updateTable("kept_activities")
      .set({ activities: activities.map(moved) })
      .where("id", "=", id)
      .execute();
  return rows.length > 0;
}

type Group = NonNullable<Awaited<ReturnType<typeof loadGroup>>>;

/** A group with its members, and the `ids` of its activities that have assignees. Null if there are none. */
export async function loadGroup(database: Database, groupId: string) {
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

/**
 * The deadlines that the group would have with each member alone, without the latest if there are several. Undefined for work in
 * the trash.
 */
async function earlierDeadlines(school: School, { courseId, groupId, assigned }: Group, id: string) {
  const [work] = workProgress.of(school.slices);
  const main = await work?.mainDates(school, courseId, id);
  if (main === undefined) return undefined;
  const granted = await work?.grantedDates(school, id, groupId);
  const dates = assigned.of(id, groupId).map((own) => decideDates(main, [own], granted));
  const deadlines = [...new Set(dates.map(({ dueAt, closesAt }) => dueAt ?? closesAt ?? Infinity))];
  return deadlines.length > 1 ? deadlines.filter((at) => at < Math.max(...deadlines)) : deadlines;
}

/** The group keeps the dates of the members that `isKept` accepts, and each of those keeps the others' as optional, except `endingId`. */
async function keepDates(
  step: KeepStep,
  { courseId, groupId, ids, joinedAt, assigned }: Group,
  isKept: (id: string, studentId: string) => boolean,
  endingId?: string,
): Promise<void> {
  const studentIds = [...joinedAt.keys()];
  const shared = ids.flatMap((id) => {
    const all = studentIds.flatMap((each) => (isKept(id, each) ? assigned.assigneeIds(id, each) : []));
    return all.length === 0 ? [] : { id, assigneeIds: [...new Set(all)], since: 0 };
  });
  await keep(step, courseId, groupId, shared);
  for (const studentId of studentIds.filter((each) => each !== endingId)) {
    const kept = shared.flatMap((each) => {
      // What a student only has as optional work can end when they leave the group, so it doesn't count here.
      const own = assigned.isOwn(each.id, studentId) ? assigned.assigneeIds(each.id, studentId) : [];
      // Dates by name always win, so there is nothing to keep for those students.
      const needsOthers = !own.includes(studentId) && each.assigneeIds.some((other) => !own.includes(other));
      return needsOthers && isKept(each.id, studentId) ? { ...each, isOptional: true as const } : [];
    });
    await keep(step, courseId, studentId, kept);
  }
}
