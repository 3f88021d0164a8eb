/** A student who changes sections keeps what they have started, and nothing becomes late or missing because of it. */

import { gradeKey } from "#contributions/grades.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { loadAssigned } from "./assigned.ts";
import type { AssignTables, KeptActivity } from "./tables.ts";

/** A command or step of any slice. */
export interface AssignStep {
  readonly tx: Database;
  readonly slices: Contributors;
  readonly now: number;
  readonly newId: () => string;
}

interface SectionChange {
  readonly courseId: string;
  readonly studentIds: readonly string[];
  /** The section that the change deletes. Its students keep everything that was assigned to it. */
  readonly deletedId: string | undefined;
}

/** Makes a change to the sections of these students. */
export async function keepingWork(
  step: AssignStep,
  { courseId, studentIds, deletedId }: SectionChange,
  change: () => Promise<unknown>,
): Promise<void> {
  const { tx, now } = step;
  const before = await loadAssigned(tx, [courseId], studentIds);
  await change();
  if (before.ids.size === 0) return;
  const after = await loadAssigned(tx, [courseId], studentIds);
  const { started, isStartSecret, isOverdue } = await loadProgress(step, courseId, {
    ids: before.ids,
    studentIds,
  });

  function keptOf(id: string, studentId: string): KeptActivity[] {
    if (!before.isFor(id, studentId))
      return after.isFor(id, studentId) ? [{ id, assigneeIds: [], since: now }] : [];
    const [old, current] = [before.assigneeIds(id, studentId), after.assigneeIds(id, studentId)];
    const [wasOptional, isOptional] = [before, after].map((each) => each.since(id, studentId) === Infinity);
    // Optional work that a new section requires is like work that they have just been given.
    if (wasOptional && !isOptional) return [{ id, assigneeIds: [], since: now }];
    const isLost = !after.isFor(id, studentId) || (isOptional && !wasOptional);
    if (old.join() === current.join() && !isLost) return [];
    const isSecret = isStartSecret(id, studentId);
    if ((isSecret || isOptional) && deletedId !== undefined && old.includes(deletedId))
      return [{ id, assigneeIds: old, since: 0 }];
    const wasOverdue = isLost && isOverdue(id, studentId);
    // Anonymous work is kept whether or not it was started. Otherwise staff could move one student after the other to find out.
    if (isSecret)
      return [{ id, assigneeIds: old, since: 0, isOptional: true, ...(wasOverdue && { wasOverdue }) }];
    // Work that was started keeps its old dates. Later ones would extend an exam that is under way, or let a peer reviewer submit
    // again on time.
    if (started.has(gradeKey(id, studentId)) && old.length > 0)
      return [{ id, assigneeIds: old, since: 0, isStarted: true }];
    const keepsAll = after.isFor(id, studentId) && isOverdue(id, studentId);
    const assigneeIds = old.filter((each) => !current.includes(each) && (keepsAll || each === deletedId));
    if (assigneeIds.length > 0) return [{ id, assigneeIds, since: 0 }];
    return wasOverdue ? [{ id, assigneeIds, since: 0, wasOverdue }] : [];
  }

  for (const studentId of studentIds) {
    const kept = [...before.ids].flatMap((id) => keptOf(id, studentId));
    if (kept.length > 0) await keep(step, courseId, studentId, kept);
  }
}

/**
 * Call it when a group submits. Members may only have the work or its dates through each other, and must not lose them
 * when the group changes.
 */
export async function keepGroupWork(
  step: Pick<AssignStep, "tx" | "newId">,
  {
    id,
    course_id: courseId,
    hides_names,
  }: { readonly id: string; readonly course_id: string; readonly hides_names: boolean },
  memberIds: readonly string[],
): Promise<void> {
  const assigned = await loadAssigned(step.tx, [courseId], memberIds);
  const assigneeIds = [...new Set(memberIds.flatMap((each) => assigned.assigneeIds(id, each)))];
  // In anonymous work, a new section's dates must apply whether or not the group has submitted.
  const kept = { id, assigneeIds, since: 0, ...(!hides_names && { isStarted: true as const }) };
  for (const studentId of memberIds) {
    const own = assigned.assigneeIds(id, studentId);
    // Dates by name always win, so there is nothing to keep for those students.
    if (own.length < assigneeIds.length && !own.includes(studentId))
      await keep(step, courseId, studentId, [kept]);
  }
}

async function keep(
  { tx, newId }: Pick<AssignStep, "tx" | "newId">,
  courseId: string,
  studentId: string,
  kept: readonly KeptActivity[],
): Promise<void> {
  await tablesOf<AssignTables>(tx)
    .insertInto("kept_activities")
    .values({ id: newId(), course_id: courseId, student_id: studentId, activities: kept })
    .execute();
}

/** Which of these activities the students have started, by `gradeKey`, and whether their deadline has passed. */
export async function loadProgress(
  { tx, slices, now }: AssignStep,
  courseId: string,
  { ids, studentIds }: { readonly ids: ReadonlySet<string>; readonly studentIds: readonly string[] },
) {
  const looking = { database: tx, slices, now };
  const all = new Map(
    await gather(studentIds.length === 0 ? [] : workProgress.of(slices), ({ ofStudents }) =>
      ofStudents(looking, courseId, { ids, studentIds }),
    ),
  );
  return {
    started: new Set([...all].flatMap(([key, { isStarted }]) => (isStarted ? key : []))),
    isStartSecret: (id: string, studentId: string) =>
      all.get(gradeKey(id, studentId))?.isStartSecret === true,
    isOverdue: (id: string, studentId: string) =>
      (all.get(gradeKey(id, studentId))?.deadline ?? Infinity) <= now,
  };
}
