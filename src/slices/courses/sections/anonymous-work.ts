/**
 * Anonymous work stays with the sections that its student was in, until names are shown. Otherwise an assistant who is limited to
 * one section would see a pseudonym come or go when a student moves, and so learn whose it is.
 */

import { workProgress } from "#contributions/work-limits.ts";
import type { Database } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { isLimited } from "../access/course-access.ts";
import type { InCourse } from "../access/decide-in-course.ts";
import { loadEnrollmentPeriods } from "../members/periods.ts";
import { loadObligations } from "../obligations/rows.ts";
import type { AssignStep } from "../obligations/terms.ts";
import { saveObligations } from "../obligations/update.ts";
import { peopleInSections, sectionIdsByPerson, visibleStudents } from "./sections-of-people.ts";

/** The fields of an activity that decide who sees its work. */
interface Work {
  readonly id: string;
  readonly hides_names: boolean;
}

/** Each person's sections, as they count for an activity that hides names. */
export async function sectionsInAnonymousWork(database: Database, courseId: string, activityId: string) {
  const byPerson = new Map(await sectionIdsByPerson(database, [courseId]));
  for (const [personId, obligations] of (await loadObligations(database, [courseId])).byOwner) {
    const kept = obligations[activityId]?.sectionIds;
    if (kept !== undefined) byPerson.set(personId, kept);
  }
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
 * Call it before these people change sections. It doesn't depend on whether they have started the work, because a change in an
 * assistant's counts would tell that. Someone who is only now joining the course keeps nothing, because they can't have started it.
 */
export async function keepSectionsOfStudents(
  { tx: database, slices, now }: AssignStep,
  courseId: string,
  personIds: readonly string[],
): Promise<void> {
  const ids = await gather(workProgress.of(slices), (work) =>
    work.startedAnonymousIds({ database, slices }, courseId),
  );
  if (ids.length === 0) return;
  const periodsOf = await loadEnrollmentPeriods(database, { courseIds: [courseId], personIds });
  const earlierIds = personIds.filter((id) => periodsOf(courseId, id).since < now);
  const kept = await gather(ids, async (id) => {
    const byPerson = await sectionsInAnonymousWork(database, courseId, id);
    return earlierIds.map((ownerId) => ({ id, ownerId, sectionIds: byPerson.get(ownerId) }));
  });
  await saveSections(database, courseId, kept);
}

async function saveSections(
  tx: Database,
  courseId: string,
  kept: readonly {
    readonly id: string;
    readonly ownerId: string;
    readonly sectionIds: readonly string[] | undefined;
  }[],
): Promise<void> {
  const stored = await loadObligations(
    tx,
    [courseId],
    kept.map(({ ownerId }) => ownerId),
  );
  const decided = kept.map(({ id, ownerId, sectionIds = [] }) => ({
    id,
    ownerId,
    obligation: { ...stored.of(id, ownerId), sectionIds },
  }));
  await saveObligations(tx, courseId, decided);
}

/**
 * Call it when anonymous work of groups changes owners. Each new owner, `to`, takes over the sections of the old one. The old
 * owner's next work belongs to their own sections again.
 */
export async function keepSectionsOfWork(
  tx: Database,
  { id, course_id: courseId }: { readonly id: string; readonly course_id: string },
  changes: readonly { readonly from: string; readonly to: string }[],
): Promise<void> {
  if (changes.length === 0) return;
  const before = await sectionsInAnonymousWork(tx, courseId, id);
  const current = await sectionIdsByPerson(
    tx,
    [courseId],
    changes.map(({ from }) => from),
  );
  await saveSections(tx, courseId, [
    ...changes.map(({ from }) => ({ id, ownerId: from, sectionIds: current.get(from) })),
    ...changes.map(({ from, to }) => ({ id, ownerId: to, sectionIds: before.get(from) })),
  ]);
}
