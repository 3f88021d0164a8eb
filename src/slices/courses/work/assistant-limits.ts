/** What teaching assistants can't do to work that is started, or for other sections. We compare it before and after their commands. */

import { isDeepStrictEqual } from "node:util";
import type { DeclaredWork } from "#contributions/grades.ts";
import type { Asking } from "#contributions/subject.ts";
import { type ComparedWork, instructorSettings, type Settings } from "#contributions/work-limits.ts";
import { changeGuards } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { refusalOfDecision } from "#kernel/declare/policy.ts";
import { isLimited, manages, teaches } from "../access/course-access.ts";
import { permittedCourses } from "../access/decide-in-course.ts";
import { loadCourseAccess } from "../access/load-course-access.ts";
import { everyoneElse, loadAssigned } from "../assign/assigned.ts";
import { ownActivityIds } from "../assign/own-activities.ts";
import { denyWholeCourse } from "../sections/section-guard.ts";
import { loadVisibility, workInCourse } from "./course-work.ts";

async function loadCompared(asking: Asking, courseId: string) {
  const { database, slices } = asking;
  const isVisible = await loadVisibility(asking, courseId);
  const assigned = await loadAssigned(database, [courseId]);
  const access = await loadCourseAccess(database, asking.actor, courseId);
  const ownIds = isLimited(access) ? await ownActivityIds(database, { courseId, access }) : null;
  const all = (await workInCourse(asking, courseId)).map((work) => ({
    ...work,
    isVisible: isVisible(work),
    assigned,
    isForOtherSections: ownIds?.includes(work.activityId) === false,
  }));
  const settings = new Map<string, Settings>();
  for (const [at, load] of instructorSettings.of(slices).entries())
    for (const each of await load(asking, courseId, all)) settings.set(`${at} ${each.id}`, each);
  return { work: new Map(all.map((work) => [work.id, work])), settings };
}

export const assistantGuard = changeGuards(async (permission, question, { leavesWorkAlone }) => {
  if (leavesWorkAlone) return [];
  const assisted = await permittedCourses(
    permission,
    question,
    (access) => teaches(access) && !manages(access),
  );
  return gather(assisted, async (courseId) => {
    const before = await loadCompared(question, courseId);
    // The command may delete the work that it names, with every sign that it was started.
    const startedIds = await gather(Object.values(question.input ?? {}), async (id) =>
      (await before.work.get(String(id))?.isStarted()) ? [id] : [],
    );
    async function check() {
      const after = await loadCompared(question, courseId);
      const changedWork = [...new Map([...after.work, ...before.work]).values()].filter(({ id }) =>
        needsInstructor(before.work.get(id), after.work.get(id), question.now),
      );
      const changed = [
        ...changedWork,
        ...[...before.settings].flatMap(([key, old]) =>
          isDeepStrictEqual(old.values, (after.settings.get(key) ?? old).values) ? [] : old,
        ),
      ];
      for (const { id, title, isStarted } of changed)
        if (startedIds.includes(id) || (await isStarted()))
          throw new Refusal(
            "forbidden",
            `Students have started “${title}”, so only an instructor can make this change.`,
          );
      // Modules, imports and graded discussions change work without naming it.
      if (changedWork.some((work) => work.isForOtherSections)) throw refusalOfDecision(denyWholeCourse);
    }
    return [check];
  });
});

/** Whether it counts differently, is hidden or shortened, is no longer an exam, or opens again after it has shown its keys. */
function needsInstructor(
  before: ComparedWork | undefined,
  after: ComparedWork | undefined,
  now: number,
): boolean {
  if (before === undefined || after === undefined) return (before ?? after)?.hundredthsMax !== 0;
  const isOver = ({ closesAt }: DeclaredWork) => closesAt !== null && closesAt <= now;
  return (
    before.hundredthsMax !== after.hundredthsMax ||
    before.hasColumn !== after.hasColumn ||
    before.counts !== after.counts ||
    (before.hundredthsMax > 0 && before.isVisible && (!after.isVisible || isShortened(before, after, now))) ||
    (before.isExam && !after.isExam) ||
    (before.showsKeys && isOver(before) && !isOver(after))
  );
}

/** Assistants can give students more time, but not less, and can't take work away from anyone. */
function isShortened(before: ComparedWork, after: ComparedWork, now: number): boolean {
  const { id } = before;
  const owners = [before, after].flatMap(({ assigned }) => (assigned.ids.has(id) ? assigned.ownerIds() : []));
  return [everyoneElse, ...new Set(owners)].some((ownerId) => {
    if (!before.assigned.isFor(id, ownerId)) return false;
    const old = before.assigned.datesOf(id, ownerId, before);
    const { opensAt, dueAt, closesAt } = after.assigned.datesOf(id, ownerId, after);
    return (
      !after.assigned.isFor(id, ownerId) ||
      (opensAt ?? 0) > Math.max(now, old.opensAt ?? 0) ||
      (dueAt ?? Infinity) < (old.dueAt ?? Infinity) ||
      (closesAt ?? Infinity) < (old.closesAt ?? Infinity)
    );
  });
}
