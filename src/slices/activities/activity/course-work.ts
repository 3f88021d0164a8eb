/** A course's work of all kinds: what is in the gradebook, what someone may know of, and what a student has open. */

import { hasCome } from "#base/time.ts";
import type { Asking, School } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { loadCourseAccess, studies, takesPart } from "#slices/courses/api.ts";
import type { ActivityKind, OpenWork } from "../kind.ts";
import { activityKind, isTask } from "../kind.ts";
import { isStarted } from "../standing/facts.ts";
import { ownStandings } from "../standing/load-standings.ts";
import type { ActivityRow } from "../tables.ts";
import { activitiesIn } from "./rows.ts";
import { knownTo, loadVisibility } from "./visibility.ts";

/** An activity with the declaration of its kind. */
export type Activity = ActivityRow & { readonly declared: ActivityKind };

/** All work in a course, drafts included: by kind, then by deadline. */
export async function workInCourse({ database, slices }: School, courseId: string): Promise<Activity[]> {
  const byKind = Map.groupBy(await activitiesIn(database, [courseId]), (row) => row.kind);
  return activityKind
    .of(slices)
    .flatMap((declared) => (byKind.get(declared.about.kind) ?? []).map((row) => ({ ...row, declared })));
}

/** Work that students can see, and work that they have started: hiding it must not change anyone's total. */
export async function workInGradebook(school: School, courseId: string): Promise<Activity[]> {
  const all = await workInCourse(school, courseId);
  const isVisible = await loadVisibility(school.database, all);
  return gather(all, async (work) =>
    work.graded && (isVisible(work) || (await isStarted(school, work))) ? [work] : [],
  );
}

/** The work that the actor may know of. */
export async function workSeenBy(asking: Asking, courseId: string): Promise<Activity[]> {
  const all = await workInCourse(asking, courseId);
  if (takesPart(await loadCourseAccess(asking.database, asking.actor, courseId))) return knownTo(asking, all);
  // Each kind decides what observers see.
  return gather([...Map.groupBy(all, ({ declared }) => declared.about)], async ([about, some]) => {
    const seen = await about.seenBy(
      asking,
      some.map(({ id }) => id),
    );
    return some.filter(({ id }) => seen.has(id));
  });
}

/** The tasks that are for this student and open now, with their own dates. Empty for everyone but students. */
export async function workOpenTo(
  asking: Asking,
  courseId: string,
  isWanted: (work: Activity) => boolean = () => true,
): Promise<(Activity & OpenWork & { loadText(): Promise<string> })[]> {
  const { database } = asking;
  if (!studies(await loadCourseAccess(database, asking.actor, courseId))) return [];
  const tasks = (await workInCourse(asking, courseId)).filter(
    (work) => isTask(work.declared, work) && isWanted(work),
  );
  const known = await knownTo(asking, tasks);
  return gather([...Map.groupBy(known, ({ declared }) => declared)], async ([kind, all]) => {
    const open = await (kind.openTo?.(asking, courseId) ?? openByDates(asking, all));
    return open.flatMap((own) =>
      all
        .filter(({ id }) => id === own.id)
        .map((work) => ({
          loadText: async () => (await kind.loadText?.(database, work)) ?? "",
          ...work,
          ...own,
        })),
    );
  });
}

/**
 * The work that is open by its dates. Work without a closing date is open until it's due, and after that until the student has a
 * grade.
 */
async function openByDates(asking: Asking, all: readonly Activity[]): Promise<OpenWork[]> {
  const standingIn = await ownStandings(asking, all);
  return all.flatMap((work) => {
    const { state, dueAt, closesAt, releasedAt } = standingIn(work);
    const endsAt = closesAt ?? dueAt;
    const isOpen = !hasCome(endsAt ?? 0, asking.now) || (closesAt === null && releasedAt === null);
    return isOpen && state !== "upcoming" ? { id: work.id, endsAt } : [];
  });
}
