/**
 * When work is over for everyone who could still submit it. Whatever gives its answers away waits for that: problems, materials,
 * hidden tests and keys. Infinity means that no such time is known, so what is missing or in doubt stays closed.
 */

import { hasCome } from "#base/time.ts";
import type { Assigned, Dates } from "#contributions/assigned.ts";
import { taskFiles } from "#contributions/grades.ts";
import type { Looking, School, Viewing } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { type AfterClosing, loadAfterClosing } from "#kernel/access/result-hold.ts";
import { gather } from "#kernel/contributions/point.ts";
import { everyoneElse, loadAssigned } from "#slices/courses/api.ts";
import { originalIdOf } from "../activity/replacements.ts";
import { allActivitiesIn, anyActivitiesById, setActivity } from "../activity/rows.ts";
import { isVisibleToStudents } from "../activity/visibility.ts";
import { extensionsIn } from "../extensions/extensions.ts";
import { acceptsLateWork, kindOf } from "../kind.ts";
import type { ActivityRow, ExtensionRow } from "../tables.ts";
import { closingDates, datesOfAll, type Timing } from "./dates.ts";
import { loadClass } from "./former-students.ts";
import { loadStandings } from "./load-standings.ts";

export type EndingActivity = Pick<
  ActivityRow,
  "published" | "deleted_at" | "ended_at" | "released_at" | "copied_at"
>;

/**
 * When this activity alone is over, given `all` from `datesOfAll`. A due date ends nothing, because late work is accepted, and no
 * attempt outlasts its student's closing date. Work that never closes is over once an instructor releases the results of the
 * whole class. `afterClosing` allows for work that is still in a queue at a closing date.
 */
export function overAt(activity: EndingActivity, all: readonly Dates[], afterClosing: AfterClosing): number {
  if (!activity.published || activity.deleted_at !== null) return Infinity;
  const ends = closingDates(all).map((at) =>
    at === Infinity ? (activity.released_at ?? at) : afterClosing(at),
  );
  const end = Math.min(Math.max(...ends), afterClosing(activity.ended_at ?? Infinity));
  // A copy that ended before it was made still has last term's dates, so it isn't over.
  return end < (activity.copied_at ?? 0) ? Infinity : end;
}

/** The timing for callers that can't look up the kind. Accommodations then count for every kind, which can only make the end later. */
const anyTiming: Timing = { dates: ["closesAt"], isTimed: true };

/** When it's over by its own dates, with these extensions. */
export function endWith(
  work: ActivityRow,
  assigned: Assigned,
  extensions: readonly ExtensionRow[],
  afterClosing: AfterClosing,
): number {
  const byOwner = Map.groupBy(extensions, (row) => row.owner_id);
  return overAt({ ...work, released_at: null }, datesOfAll(anyTiming, work, assigned, byOwner), afterClosing);
}

/**
 * Returns a function that finds when work of these courses is over, along with its make-ups and duplicates. `last` is the one
 * that ends last. `asksSame` is for a kind that can tell which work has the same answers. Other graded work then counts too,
 * once it has opened or if it's for other or fewer students. `idsWithHeldKeys` is work whose release was only for its grades, and so ends nothing.
 */
export async function loadOver(
  { database, slices, now }: Omit<Viewing, "actor">,
  courseIds: readonly string[],
  asksSame?: (work: ActivityRow, other: ActivityRow) => Promise<boolean>,
  idsWithHeldKeys: readonly string[] = [],
) {
  const activities = await allActivitiesIn(database, courseIds);
  const assigned = await loadAssigned(database, courseIds);
  const extensions = Map.groupBy(await extensionsIn(database, courseIds), (row) => row.course_id);
  const afterClosing = await loadAfterClosing(database);

  function allDates(work: ActivityRow, kind = anyTiming): Dates[] {
    const byOwner = Map.groupBy(extensions.get(work.course_id) ?? [], (row) => row.owner_id);
    return datesOfAll(kind, work, assigned, byOwner);
  }
  const opensAt = (work: ActivityRow) => Math.min(...allDates(work).map((dates) => dates.opensAt ?? 0));

  async function endOf(work: ActivityRow): Promise<number> {
    if (!(await isVisibleToStudents(database, work))) return Infinity;
    const kind = slices === undefined ? anyTiming : kindOf(slices, work);
    // Work that is due but never closes, such as a package, accepts a better score at any time.
    if (slices !== undefined && !kind.dates.includes("closesAt"))
      return !acceptsLateWork(kindOf(slices, work), work) &&
        (await isReturnedToAll({ database, slices, now }, work))
        ? 0
        : Infinity;
    // A release only shows results to students who have taken it. The others still can.
    return overAt({ ...work, released_at: null }, allDates(work, kind), afterClosing);
  }

  /**
   * Until when `other` would keep the solutions of `work` hidden, if it had the same task. Work in the trash counts because it
   * can be restored, but it never hides them forever.
   */
  async function heldUntil(work: ActivityRow, other: ActivityRow): Promise<number> {
    const isRepeat = isMakeUp(work, other) || isDuplicate(work, other);
    if (isRepeat && other.deleted_at === null) return endOf(other);
    if (!isRepeat && (asksSame === undefined || !other.published)) return 0;
    const releasedAt = idsWithHeldKeys.includes(other.id) ? null : other.released_at;
    const end = overAt(
      { ...other, deleted_at: null, released_at: releasedAt },
      allDates(other),
      afterClosing,
    );
    if (isRepeat) return end === Infinity ? 0 : end;
    if ((end === Infinity && !other.is_exam) || hasCome(end, now)) return 0;
    if (!hasCome(opensAt(other), now) && !isOtherSitting(assigned, work, other)) return 0;
    return (await isVisibleToStudents(database, other)) ? end : 0;
  }

  async function isSame(work: ActivityRow, other: ActivityRow): Promise<boolean> {
    if (asksSame !== undefined) return asksSame(work, other);
    if (isMakeUp(work, other) || slices === undefined) return true;
    // Another section's version that runs alongside may only differ in a date or a corrected file.
    if (
      isForOthers(assigned, work, other) &&
      Math.max(opensAt(other), other.copied_at ?? 0) < (await endOf(work))
    )
      return true;
    return hasSameTask({ database, slices }, work, other);
  }

  return async (id: string): Promise<{ readonly at: number; readonly last: ActivityRow | undefined }> => {
    const work = activities.find((row) => row.id === id);
    if (work === undefined) return { at: Infinity, last: undefined };
    let over = { at: await endOf(work), last: work };
    for (const other of activities) {
      const at = other.id !== id && other.graded ? await heldUntil(work, other) : 0;
      if (at > over.at && (await isSame(work, other))) over = { at, last: other };
    }
    return over;
  };
}

/** Whether one was made from the other, or both from the same work. */
export const isDuplicate = (work: ActivityRow, other: ActivityRow) =>
  (work.first_id ?? work.id) === (other.first_id ?? other.id);

/** Whether both are for parts of the class, and `other` is for a student that `work` isn't for. */
export const isForOthers = (assigned: Assigned, work: ActivityRow, other: ActivityRow) =>
  [work, other].every(({ id }) => assigned.ids.has(id)) &&
  [everyoneElse, ...assigned.ownerIds()].some(
    (id) => assigned.isFor(other.id, id) && !assigned.isFor(work.id, id),
  );

/** Whether `other` is a make-up for `work`, is for other students, or is for some of the class while `work` is for all. */
export const isOtherSitting = (assigned: Assigned, work: ActivityRow, other: ActivityRow) =>
  (other.replaces !== null && other.id !== work.id && isMakeUp(work, other)) ||
  isForOthers(assigned, work, other) ||
  (assigned.isFor(work.id, everyoneElse) && !assigned.isFor(other.id, everyoneElse));

const madeUpIdOf = ({ id, replaces }: ActivityRow) => originalIdOf(replaces ?? undefined) ?? id;
const isMakeUp = (work: ActivityRow, other: ActivityRow) => madeUpIdOf(work) === madeUpIdOf(other);

/** What a duplicate began with and no longer has was never its own task. */
const ownSince = (work: ActivityRow) => (work.first_id === null ? 0 : (work.copied_at ?? 0));

async function fileHashes({ database, slices }: School, work: ActivityRow, since?: number) {
  const address = { courseId: work.course_id, id: work.id };
  const files = await gather(taskFiles.of(slices), (list) => list(database, address, since));
  return files.map(({ sha256 }) => sha256);
}

/** What an activity asks, as far as its kind can say: the text, and the hashes of its files, also of replaced ones. */
export async function loadTask(school: School, work: ActivityRow) {
  const { database, slices } = school;
  return {
    text: (await kindOf(slices, work).loadText?.(database, work)) ?? "",
    hashes: [...(await fileHashes(school, work, ownSince(work))), ...(work.earlier_hashes ?? [])],
  };
}

/** The `earlier_hashes` of a copy of the course, which only gets each file's latest version. */
export async function earlierHashesOf(school: School, work: ActivityRow): Promise<string[] | null> {
  const current = new Set(await fileHashes(school, work));
  const replaced = new Set(await fileHashes(school, work, ownSince(work))).difference(current);
  return replaced.size === 0 ? work.earlier_hashes : [...replaced.union(new Set(work.earlier_hashes))];
}

/** Call it before a task's files are deleted or replaced, so that their solutions keep waiting for the work. */
export async function rememberTaskFiles(
  tx: Database,
  id: string,
  files: readonly { readonly sha256: string }[],
): Promise<void> {
  const work = (await anyActivitiesById(tx, [id])).get(id);
  if (work === undefined) return;
  const areInherited = work.first_id !== null && work.earlier_hashes === null;
  const hashes = areInherited ? [] : files.map(({ sha256 }) => sha256);
  await setActivity(tx, id, { earlier_hashes: [...new Set([...(work.earlier_hashes ?? []), ...hashes])] });
}

/** Next week's homework often begins as a duplicate of this week's. */
async function hasSameTask(school: School, work: ActivityRow, duplicate: ActivityRow): Promise<boolean> {
  const [one, other] = [await loadTask(school, work), await loadTask(school, duplicate)];
  return one.hashes.length > 0
    ? one.hashes.some((hash) => other.hashes.includes(hash))
    : other.text.includes(one.text);
}

/**
 * For kinds that students don't submit themselves, such as an exam on paper: anyone without a grade or an excuse may still take it,
 * and so may someone with a 0 for having no paper.
 */
async function isReturnedToAll(looking: Looking, work: ActivityRow): Promise<boolean> {
  const students = await loadClass(looking.database, work.course_id);
  const studentIds = students.studentIds.filter(students.isEnrolled);
  const standings = await loadStandings(looking, [work], { studentIds, reader: "counter" });
  const all = studentIds.map((id) => standings(work, id)).filter((own) => own.isAssigned && !own.isExcused);
  return all.length > 0 && all.every((own) => own.isReleased && !own.isZeroForMissing);
}
