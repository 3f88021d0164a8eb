/** Lets generated questions and slides follow what instructors have changed in the study guide. */
import type { Topic } from "#engines/guide/topics.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { CourseTerm } from "./writing/facts.ts";

/** Each function takes what was found in some materials, leaves out what was dropped, and applies the edits. */
export interface GuideReview {
  terms(found: readonly CourseTerm[]): CourseTerm[];
  topics(found: readonly Topic<IndexedPassage>[]): Topic<IndexedPassage>[];
}

export const guideReviews =
  contributionPoint<(database: Database, courseId: string) => Promise<GuideReview>>();

/** Undefined if no slice keeps a study guide. */
export async function loadGuideReview(
  database: Database,
  slices: Contributors,
  courseId: string,
): Promise<GuideReview | undefined> {
  const [load] = guideReviews.of(slices);
  return load?.(database, courseId);
}
