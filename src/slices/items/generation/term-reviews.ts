/** Lets generated questions follow what instructors have changed in the study guide. */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { CourseTerm } from "./writing/facts.ts";

/** Loads a function that takes out a course's dropped terms, and rewords the edited ones. */
export const termReviews =
  contributionPoint<
    (database: Database, courseId: string) => Promise<(terms: readonly CourseTerm[]) => CourseTerm[]>
  >();
