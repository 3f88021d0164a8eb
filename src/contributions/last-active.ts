/** Signs of life that aren't due work. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

/** When each student last did something else in a course. Active students aren't reported as idle. */
export const lastActive =
  contributionPoint<(database: Database, courseId: string) => Promise<ReadonlyMap<string, number>>>();
