/** Signs of life that aren't due work. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

interface LastActive {
  /** The kinds of work or study that it reports, as in `shared/work-and-study.ts`. */
  readonly kinds: readonly string[];
  /** The latest time of each student who has done any. */
  read(database: Database, courseId: string): Promise<ReadonlyMap<string, number>>;
}

/** When each student last did something else in a course. Active students aren't reported as idle. */
export const lastActive = contributionPoint<LastActive>();
