/** The live class of the marked course. Observers see nothing of it. */

import { hourMs } from "#base/time-units.ts";
import type { MarkedSchool, Role } from "./marked-course.ts";
import type { Mark } from "./marked-quizzes.ts";

export async function makeMarkedClass(
  { must }: MarkedSchool,
  { courseId, later, mark, staff }: { courseId: string; later: number; mark: Mark; staff: readonly Role[] },
): Promise<void> {
  const learners = [...staff, "student", "classmate"] as const;
  await must("teacher", "live-classes.createClass", {
    courseId,
    title: mark("live class", "scheduled", "title", learners),
    description: mark("live class", "scheduled", "description", learners),
    startsAt: later,
    endsAt: later + hourMs,
  });
}
