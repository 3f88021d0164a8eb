/** What follows from `gradedWork` for every kind: what modules hide, what is in the gradebook, and what a student has open. */
import { activityPlaces } from "#contributions/contents.ts";
import {
  type DeclaredWork,
  type GradeSource,
  gradedWork,
  gradeKey,
  type OpenWork,
} from "#contributions/grades.ts";
import type { Asking, Viewing } from "#contributions/subject.ts";
import { dueWork, type PersonQuestion } from "#contributions/work.ts";
import type { Database } from "#engines/store/port.ts";
import { withReasons } from "#kernel/access/explain-policy.ts";
import { accessGuards } from "#kernel/access/guards.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { denyNotFound, personOf } from "#kernel/declare/policy.ts";
import { studies, teaches } from "../access/course-access.ts";
import { loadCourseAccess } from "../access/load-course-access.ts";
import { loadAssigned } from "../assign/assigned.ts";
import { notAssignedTo } from "../assign/look-ups.ts";

type School = { readonly database: Database; readonly slices: Contributors };

async function hiddenIn({ database, slices }: School, courseId: string): Promise<string[]> {
  return gather(activityPlaces.of(slices), ({ hidden }) => hidden(database, courseId));
}

/** Tells whether work is published, in no hidden module, and not among `hiddenIds`. */
export async function loadVisibility(
  school: School,
  courseId: string,
  hiddenIds: readonly string[] = [],
): Promise<(work: DeclaredWork) => boolean> {
  const hidden = [...(await hiddenIn(school, courseId)), ...hiddenIds];
  return ({ isDraft, activityId }) => !isDraft && !hidden.includes(activityId);
}

/** For a student, an activity doesn't exist if a module hides it or it's for others. Neither does any row that is part of it. */
export const hiddenActivityGuard = accessGuards(async (decision, question) => {
  if (decision.activity === undefined) return decision;
  const { id, courseId, noun } = decision.activity;
  const hidden = [...(await hiddenIn(question, courseId)), ...(await notAssignedTo(question, [courseId]))];
  return hidden.includes(id) ? withReasons(denyNotFound(noun), decision) : decision;
});

/** A student's work of all kinds with their dates, without what is for others. */
export async function dueWorkOf({ database, slices }: School, question: PersonQuestion) {
  const { personId, courseIds } = question;
  if (courseIds.length === 0) return [];
  const assigned = await loadAssigned(database, courseIds, [personId]);
  return gather(dueWork.of(slices), async ({ about, ofPerson, progress }) =>
    (await ofPerson(database, question))
      .filter(({ id }) => assigned.isFor(id, personId))
      .map((work) => ({
        ...work,
        kind: about.kind,
        path: about.path(work),
        isProgress: progress !== undefined,
      })),
  );
}

/** All work in a course, drafts included. */
export async function workInCourse({ database, slices }: School, courseId: string): Promise<DeclaredWork[]> {
  return gather(gradedWork.of(slices), async (source) =>
    (await source.inCourse(database, courseId)).map((work) => ({
      activityId: work.id,
      hasColumn: work.hundredthsMax > 0,
      counts: true,
      isDraft: false,
      isExam: false,
      hidesNames: false,
      showsKeys: false,
      opensAt: null,
      closesAt: null,
      missingAfter: null,
      loadText: async () => "",
      ...work,
      source,
    })),
  );
}

/** Work that students can see, and work that they have started: hiding it must not change anyone's total. */
export async function workInGradebook(school: School, courseId: string): Promise<DeclaredWork[]> {
  const isVisible = await loadVisibility(school, courseId);
  return gather(await workInCourse(school, courseId), async (work) =>
    work.hasColumn && (isVisible(work) || (await work.isStarted())) ? [work] : [],
  );
}

/** The work that the actor may know of: for a student, what is published, in no hidden module, and for them. */
export async function workSeenBy(asking: Asking, courseId: string): Promise<DeclaredWork[]> {
  const isStaff = teaches(await loadCourseAccess(asking.database, asking.actor, courseId));
  const isVisible = await loadVisibility(asking, courseId, await notAssignedTo(asking, [courseId]));
  const wanted = (await workInCourse(asking, courseId)).filter((work) => isStaff || isVisible(work));
  return gather([...Map.groupBy(wanted, ({ source }) => source.about)], async ([about, all]) => {
    const seen = await about.seenBy(
      asking,
      all.map(({ id }) => id),
    );
    return all.filter(({ id }) => seen.has(id));
  });
}

/** The work that is for this student and open now, with their own dates. Empty for everyone but students. */
export async function workOpenTo(
  asking: Asking,
  courseId: string,
  isWanted: (work: DeclaredWork) => boolean = () => true,
): Promise<(DeclaredWork & OpenWork)[]> {
  if (!studies(await loadCourseAccess(asking.database, asking.actor, courseId))) return [];
  const isVisible = await loadVisibility(asking, courseId, await notAssignedTo(asking, [courseId]));
  const visible = (await workInCourse(asking, courseId)).filter(
    (work) => !work.source.isParticipation && isVisible(work) && isWanted(work),
  );
  return gather([...Map.groupBy(visible, ({ source }) => source)], async ([source, all]) => {
    const open = await (source.openTo?.(asking, courseId) ?? openByDates(asking, courseId, source, all));
    return open.flatMap((own) => all.filter(({ id }) => id === own.id).map((work) => ({ ...work, ...own })));
  });
}

/** Open until it closes. Work that never does is open until it's due, and then until the student has a grade. */
async function openByDates(
  viewing: Viewing,
  courseId: string,
  { about, grades }: GradeSource,
  all: readonly DeclaredWork[],
): Promise<OpenWork[]> {
  const { database, actor, now } = viewing;
  const { personId } = personOf(actor);
  const seen = await about.seenBy(
    viewing,
    all.map(({ id }) => id),
  );
  const own = await grades(database, { courseId, studentIds: [personId], now });
  return all.flatMap(({ id, dueAt, closesAt }) => {
    const grade = own.get(gradeKey(id, personId));
    const endsAt = grade?.ownDueAt ?? closesAt ?? dueAt;
    const hasGrade = grade?.isReleased === true && grade.hundredths !== null;
    return seen.has(id) && (now < (endsAt ?? 0) || (closesAt === null && !hasGrade)) ? { id, endsAt } : [];
  });
}
