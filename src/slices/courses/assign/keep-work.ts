/** A student who changes sections keeps what they have started, and nothing becomes late or missing because of it. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { markKey } from "../contributions/grades.ts";
import { workInCourse } from "../work/course-work.ts";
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
  const { tx, now, newId } = step;
  const before = await loadAssigned(tx, [courseId], studentIds);
  await change();
  if (before.ids.size === 0) return;
  const after = await loadAssigned(tx, [courseId], studentIds);
  const { started, isOverdue } = await loadProgress(step, courseId, { ids: before.ids, studentIds });

  function keptOf(id: string, studentId: string): KeptActivity[] {
    if (!before.isFor(id, studentId))
      return after.isFor(id, studentId) ? [{ id, assigneeIds: [], since: now }] : [];
    const keepsAll =
      started.has(markKey(id, studentId)) || (after.isFor(id, studentId) && isOverdue(id, studentId));
    const current = after.assigneeIds(id, studentId);
    const assigneeIds = before
      .assigneeIds(id, studentId)
      .filter((each) => !current.includes(each) && (keepsAll || each === deletedId));
    return assigneeIds.length === 0 ? [] : [{ id, assigneeIds, since: 0 }];
  }

  for (const studentId of studentIds) {
    const kept = [...before.ids].flatMap((id) => keptOf(id, studentId));
    if (kept.length === 0) continue;
    await tablesOf<AssignTables>(tx)
      .insertInto("kept_activities")
      .values({ id: newId(), course_id: courseId, student_id: studentId, activities: JSON.stringify(kept) })
      .execute();
  }
}

/** Which of these activities the students have started, by `markKey`, and whether their deadline has passed. */
export async function loadProgress(
  { tx, slices, now }: AssignStep,
  courseId: string,
  { ids, studentIds }: { readonly ids: ReadonlySet<string>; readonly studentIds: readonly string[] },
) {
  const all = studentIds.length === 0 ? [] : await workInCourse({ database: tx, slices }, courseId);
  const work = new Map(all.filter(({ id }) => ids.has(id)).map((each) => [each.id, each]));
  const sources = [...new Set(work.values().map(({ source }) => source))];
  const question = { courseId, studentIds, now };
  const marks = new Map(await gather(sources, (source) => source.marks(tx, question)));
  return {
    started: new Set([
      ...[...marks].flatMap(([key, mark]) => (mark.isHandedIn || mark.hundredths !== null ? key : [])),
      ...(await gather(sources, async (source) => (await source.started?.(tx, question)) ?? [])),
    ]),
    isOverdue: (id: string, studentId: string) =>
      (marks.get(markKey(id, studentId))?.ownMissingAfter ?? work.get(id)?.missingAfter ?? Infinity) <= now,
  };
}
