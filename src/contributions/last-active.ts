/** Lets slices report student activity other than submitted work, such as forum posts, practice and attendance. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

interface LastActive {
  /** The kinds of work or study that it reports, as in `shared/work-and-study.ts`. */
  readonly kinds: readonly string[];
  /** Returns when each student last did one of these kinds of activity, by student id. Students who never did are left out. */
  read(database: Database, courseId: string): Promise<ReadonlyMap<string, number>>;
}

/** When each student was last active in a course, apart from submitting work. Active students aren't reported as idle. */
export const lastActive = contributionPoint<LastActive>();
