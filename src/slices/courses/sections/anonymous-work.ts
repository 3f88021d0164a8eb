/**
 * Anonymous work stays with the sections that its student was in, until names are shown. Otherwise an assistant who is limited to
 * one section would see a pseudonym come or go when a student moves, and so learn whose it is.
 */

import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { isLimited } from "../access/course-access.ts";
import type { InCourse } from "../access/decide-in-course.ts";
import { type AssignStep, type KeepStep, keep } from "../assign/keep-work.ts";
import type { KeptActivity } from "../assign/tables.ts";
import { loadEnrollmentPeriods } from "../members/periods.ts";
import type { CoursesTables } from "../tables.ts";
import { peopleInSections, sectionIdsByPerson, visibleStudents } from "./sections-of-people.ts";

/** The fields of an activity that decide who sees its work. */
interface Work {
  readonly id: string;
  readonly hides_names: boolean;
}

/** Each person's sections, as they count for an activity that hides names. */
export async function sectionsInAnonymousWork(database: Database, courseId: string, activityId: string) {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("kept_activities")
    .select(["student_id", "activities"])
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  const byPerson = new Map(await sectionIdsByPerson(database, [courseId]));
  for (const { student_id, activities } of rows)
    for (const { id, sectionIds } of activities)
      if (id === activityId && sectionIds !== undefined) byPerson.set(student_id, sectionIds);
  return byPerson;
}

/** Like `visibleStudents`, for the students' work in one activity. Lists by name, such as of extensions, don't use this. */
export async function visibleInWork(
  database: Database,
  found: InCourse,
  work: Work,
): Promise<ReadonlySet<string> | undefined> {
  const { courseId, access } = found;
  if (!work.hides_names || !isLimited(access)) return visibleStudents(database, found);
  // The assistant's own sections are the current ones, so that an instructor can still take a section away from them.
  const ownIds = (await sectionIdsByPerson(database, [courseId], [access.limitedId])).get(access.limitedId);
  const byPerson = await sectionsInAnonymousWork(database, courseId, work.id);
  return peopleInSections(byPerson, (id) => ownIds?.includes(id) === true);
}

/** Splits activities into lists in which someone sees the work of the same students, `among`. Most people get one list. */
export async function splitByVisibleStudents<Each extends Work>(
  database: Database,
  found: InCourse,
  all: readonly Each[],
) {
  const lists = [];
  const isApart = (work: Each) => work.hides_names && isLimited(found.access);
  for (const [apart, activities] of Map.groupBy(all, (work) => (isApart(work) ? work : null)))
    lists.push({
      activities,
      among: await (apart === null
        ? visibleStudents(database, found)
        : visibleInWork(database, found, apart)),
    });
  return lists;
}

/**
 * Call it before these people change sections. Returns what each has to keep. It doesn't depend on whether they have started the
 * work, because a change in an assistant's counts would tell that. Someone who is only now joining the course keeps
 * nothing, because they can't have started it.
 */
export async function loadSectionsToKeep(
  { tx: database, slices, now }: AssignStep,
  courseId: string,
  personIds: readonly string[],
): Promise<(personId: string) => KeptActivity[]> {
  const ids = await gather(workProgress.of(slices), (work) =>
    work.startedAnonymousIds({ database, slices }, courseId),
  );
  if (ids.length === 0) return () => [];
  const periodsOf = await loadEnrollmentPeriods(database, { courseIds: [courseId], personIds });
  const before = await gather(ids, async (id) => [
    { id, byPerson: await sectionsInAnonymousWork(database, courseId, id) },
  ]);
  return (personId) =>
    periodsOf(courseId, personId).since < now
      ? before.map(({ id, byPerson }) => keptSections(id, byPerson.get(personId)))
      : [];
}

const keptSections = (id: string, sectionIds: readonly string[] = []): KeptActivity => ({
  id,
  assigneeIds: [],
  since: 0,
  sectionIds,
});

/**
 * Call it when anonymous work of groups changes owners. Each new owner, `to`, takes over the sections of the old one. The old
 * owner's next work belongs to their own sections again.
 */
export async function keepSectionsOfWork(
  step: KeepStep,
  { id, course_id: courseId }: { readonly id: string; readonly course_id: string },
  changes: readonly { readonly from: string; readonly to: string }[],
): Promise<void> {
  if (changes.length === 0) return;
  const before = await sectionsInAnonymousWork(step.tx, courseId, id);
  const current = await sectionIdsByPerson(
    step.tx,
    [courseId],
    changes.map(({ from }) => from),
  );
  const after = new Map([
    ...changes.map(({ from }) => [from, current.get(from)] as const),
    ...changes.map(({ from, to }) => [to, before.get(from)] as const),
  ]);
  for (const [personId, sectionIds] of after)
    await keep(step, courseId, personId, [keptSections(id, sectionIds)]);
}
