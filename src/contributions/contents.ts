/**
 * Activities are things of other slices that instructors place among the materials, and that students may have to
 * complete before a material opens. The materials slice keeps their places and who has completed them.
 */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { EventRule } from "#kernel/declare/event.ts";
import type { Subject } from "./subject.ts";

/** What happened to an activity. */
export type ActivityChange = { readonly courseId: string; readonly id: string } & (
  | { readonly change: "drafted" | "published" | "deleted" | "names_hidden" | "names_shown" }
  | { readonly change: "completed"; readonly studentIds: readonly string[]; readonly hidesNames: boolean }
  | { readonly change: "withdrawn"; readonly studentIds: readonly string[] }
);

/** Offers a kind of activity for the contents of courses. */
export const courseContents = contributionPoint<{
  readonly about: Subject;
  /** All in the course, in the order in which to offer them. `about.seenBy` decides who sees which. */
  inCourse(
    database: Database,
    courseId: string,
  ): Promise<readonly { readonly id: string; readonly isDraft: boolean }[]>;
  readonly changes: readonly EventRule<ActivityChange>[];
}>();

/** Where something is in the contents of a course. */
export interface ContentsPosition {
  /** Empty for the general contents. */
  readonly moduleId: string;
  /** Lower numbers come first in the module. */
  readonly order: number;
}

/** Where instructors have placed the activities of a course. */
export const activityPlaces = contributionPoint<{
  /** By id. Progress lists them in that order. */
  positions(database: Database, courseId: string): Promise<ReadonlyMap<string, ContentsPosition>>;
  /** The ids of the activities in modules that students can't see. */
  hidden(database: Database, courseId: string): Promise<Iterable<string>>;
}>();
