/** A student who changes sections keeps what they have started, and nothing becomes late or missing because of it. */

import { gradeKey } from "#contributions/grades.ts";
import { type WorkProgress, workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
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
  /** What else each student keeps. It's saved in the same row. */
  readonly alsoKept: (studentId: string) => readonly KeptActivity[];
}

/** Makes a change to the sections of these students. */
export async function keepingWork(
  step: AssignStep,
  { courseId, studentIds, deletedId, alsoKept }: SectionChange,
  change: () => Promise<unknown>,
): Promise<void> {
  const before = await loadTerms(step, courseId, studentIds);
  // Without assignees, sections don't decide anyone's dates, so their history isn't needed.
  const sections =
    before.ids.size === 0 ? undefined : await sectionIdsByPerson(step.tx, [courseId], studentIds);
  await change();
  const after = before.ids.size === 0 ? before : await loadTerms(step, courseId, studentIds);
  for (const studentId of studentIds) {
    const kept = [...before.ids].flatMap((id) => {
      const own = keptInMove(
        before.termsOf(id, studentId),
        after.termsOf(id, studentId),
        step.now,
        deletedId,
      );
      return own === null ? [] : { id, ...own };
    });
    const sectionsBefore = sections && (sections.get(studentId) ?? []);
    await keep(step, courseId, studentId, [...kept, ...alsoKept(studentId)], sectionsBefore);
  }
}

/** How one student has one activity. `AssignedWithReasons` explains the fields. */
interface Terms extends WorkProgress {
  readonly isFor: boolean;
  readonly isOwn: boolean;
  readonly since: number;
  readonly assigneeIds: readonly string[];
  readonly sharedAssigneeIds: readonly string[];
}

async function loadTerms(step: AssignStep, courseId: string, studentIds: readonly string[]) {
  const assigned = await loadAssigned(step.tx, [courseId], studentIds);
  const progressOf = await loadProgress(step, courseId, { ids: assigned.ids, studentIds });
  return {
    ids: assigned.ids,
    termsOf: (id: string, studentId: string): Terms => ({
      ...progressOf(id, studentId),
      isFor: assigned.isFor(id, studentId),
      isOwn: assigned.isOwn(id, studentId),
      since: assigned.since(id, studentId),
      assigneeIds: assigned.assigneeIds(id, studentId),
      sharedAssigneeIds: assigned.sharedAssigneeIds(id, studentId),
    }),
  };
}

/** What a student keeps of one activity when a change of sections turns `old` into `current`. Null for nothing. */
function keptInMove(
  old: Terms,
  current: Terms,
  now: number,
  deletedId: string | undefined,
): Omit<KeptActivity, "id"> | null {
  const { isStarted, isStartSecret } = old;
  if (!old.isFor) return current.isOwn ? { assigneeIds: [], since: now } : null;
  const isSubmitted = old.isSubmitted && !isStartSecret;
  // They had it through their group, or as optional work, and now their own section requires it.
  if (!old.isOwn && current.isOwn && !isSubmitted)
    return { assigneeIds: [], since: Math.min(now, old.since) };
  const isOptional = current.since === Infinity;
  const isLost = !current.isFor || (isOptional && old.since !== Infinity);
  if (!isLost && old.assigneeIds.join() === current.assigneeIds.join()) return null;

  const all = {
    assigneeIds: isSubmitted && old.assigneeIds.length === 0 ? old.sharedAssigneeIds : old.assigneeIds,
    since: 0,
  };
  const isOverdue = current.isFor && (current.deadline ?? Infinity) <= now;
  const missed = isLost && isMissed(old, now) ? { wasOverdue: true as const } : undefined;
  if ((isStartSecret || isOptional) && old.assigneeIds.some((each) => each === deletedId)) return all;
  // Anonymous work is kept whether or not it was started. Otherwise staff could move one student after the other to find out.
  if (isStartSecret) return { ...all, isOptional: true, ...missed };
  // Work that was started keeps its old dates. Later ones would extend an exam that is under way, or let a peer reviewer submit
  // again on time.
  if (isStarted && all.assigneeIds.length > 0) return { ...all, isStarted: true };
  const assigneeIds = old.assigneeIds.filter(
    (each) => !current.assigneeIds.includes(each) && (isOverdue || each === deletedId),
  );
  if (assigneeIds.length > 0) return { assigneeIds, since: 0 };
  return missed ? { assigneeIds, since: 0, ...missed } : null;
}

/** Whether the deadline has passed, and the work was theirs at that time. */
export const isMissed = ({ since, deadline }: Pick<Terms, "since" | "deadline">, now: number) =>
  deadline !== null && since <= deadline && deadline <= now;

export type KeepStep = Omit<AssignStep, "slices">;

/** Saves what a student or group keeps after one change. `sectionsBefore` is for a change of sections. */
export async function keep(
  { tx, now, newId }: KeepStep,
  courseId: string,
  ownerId: string,
  kept: readonly KeptActivity[],
  sectionsBefore?: readonly string[],
): Promise<void> {
  if (kept.length === 0 && sectionsBefore === undefined) return;
  await tablesOf<AssignTables>(tx)
    .insertInto("kept_activities")
    .values({
      id: newId(),
      course_id: courseId,
      student_id: ownerId,
      activities: kept,
      changed_at: now,
      section_ids_before: sectionsBefore ?? null,
    })
    .execute();
}

const notStarted: WorkProgress = {
  isStarted: false,
  isSubmitted: false,
  submittedAt: null,
  ownerId: null,
  isStartSecret: false,
  deadline: null,
  isExpected: false,
};

/** How far these students are with these activities. */
export async function loadProgress(
  { tx, slices, now }: AssignStep,
  courseId: string,
  { ids, studentIds }: { readonly ids: ReadonlySet<string>; readonly studentIds: readonly string[] },
): Promise<(id: string, studentId: string) => WorkProgress> {
  const looking = { database: tx, slices, now };
  const all = new Map(
    await gather(ids.size === 0 || studentIds.length === 0 ? [] : workProgress.of(slices), ({ ofStudents }) =>
      ofStudents(looking, courseId, { ids, studentIds }),
    ),
  );
  return (id, studentId) => all.get(gradeKey(id, studentId)) ?? notStarted;
}
