/** What is happening right now, for the top of the home page. */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { AttendedCourse } from "./membership.ts";
import type { Subject } from "./subject.ts";

/**
 * Lists what someone can join right now. Everyone opens the home page and keeps watching it, so use one query, on rows that
 * rarely change.
 */
export const liveNow = contributionPoint<{
  readonly about: Subject;
  /** What someone with these courses can join. */
  inCourses(
    database: Database,
    courses: readonly AttendedCourse[],
  ): Promise<readonly { readonly id: string; readonly courseId: string; readonly title: string }[]>;
}>();
