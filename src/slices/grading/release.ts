/** Who may release or hide grades, and how other systems learn of it. Each kind of work only stores which grades its students see. */

import { launchable } from "#contributions/launchable.ts";
import type { Subject } from "#contributions/subject.ts";
import type { Contribution } from "#kernel/contributions/point.ts";
import { type EventType, eventType } from "#kernel/declare/event.ts";
import { both, type Policy } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { type InCourse, manages, only } from "#slices/courses/api.ts";

type ReleaseFacts = { courseId: string; activityId: string };

/** Staff have released some or all of an activity's grades, or hidden them again. These name no student, so they're safe for anonymous work. */
export const activityGradesReleased = eventType<ReleaseFacts>("activity.grades-released");
export const activityGradesHidden = eventType<ReleaseFacts>("activity.grades-hidden");

const mayRelease = only(manages, "Only instructors of the course can release grades.");

/** The policy for releasing or hiding grades. `isStaff` is the kind's policy that finds the work for people who teach. */
export function releasesGrades<Input, Found extends InCourse>(
  isStaff: Policy<Input, Found>,
): Policy<Input, Found> {
  return {
    claim: "manages the course of the grades",
    async decide(question) {
      const decision = await isStaff.decide(question);
      return decision.allowed ? both(decision, mayRelease(decision.found)) : decision;
    },
  };
}

/** Tells webhooks and other LMSs that grades were released or hidden. Call it once the change is stored. */
export function announceRelease(
  emit: Step<never>["emit"],
  change: "release" | "hide",
  work: ReleaseFacts,
): void {
  if (change === "release") emit(activityGradesReleased, work);
  else emit(activityGradesHidden, work);
}

/** Lets other LMSs open a kind of work and get its released grades. `gradeEvents` are the kind's own events that can change those. */
export function launchableWork(
  about: Subject,
  gradeEvents: readonly EventType<{ courseId: string }>[],
): Contribution {
  return launchable({
    about,
    idsIn: async ({ database }, courseId) =>
      (await activitiesIn(database, [courseId], about.kind)).map(({ id }) => id),
    gradeEvents: [activityGradesReleased, activityGradesHidden, ...gradeEvents],
  });
}
