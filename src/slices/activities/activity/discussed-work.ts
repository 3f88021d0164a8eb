/** A graded discussion is stored as an assignment, but people know it as a discussion. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

/** Finds which of these activities of a course students do by replying in a discussion. */
export const discussedWork =
  contributionPoint<
    (database: Database, courseId: string, ids: readonly string[]) => Promise<readonly string[]>
  >();
