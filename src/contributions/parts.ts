/** Which parts of a course have something in them. The app hides the others from students. */

import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

/**
 * Says for each part, such as `quizzes` or `grades`, whether the slice has something there for students. Several slices
 * can fill one part. Every page of a course watches the answer, so don't read tables that change with students' work.
 * A part that students mustn't know of, such as `slides`, is filled with `"staff"` instead of true.
 */
export const courseParts =
  contributionPoint<
    (
      database: Database,
      courseId: string,
      slices: Contributors,
    ) => Promise<Readonly<Record<string, boolean | "staff">>>
  >();
