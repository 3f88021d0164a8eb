/** What another LMS can link to and open in a course, through LTI. */
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { EventType } from "#kernel/declare/event.ts";
import type { Subject, Viewing } from "./subject.ts";

/** Offers a kind of activity. If it has a column in the gradebook, released grades are sent to the other LMS. */
export const launchable = contributionPoint<{
  readonly about: Subject;
  /** The ids of all in the course. `about.seenBy` decides who sees which. */
  readonly idsIn: (viewing: Viewing, courseId: string) => Promise<readonly string[]>;
  /** The events after which a grade may have changed. Changes without an event are found a few minutes later. */
  readonly gradeEvents: readonly EventType<{ courseId: string }>[];
}>();
