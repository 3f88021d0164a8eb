/** How often students were absent from class, for a gradebook that lowers their total for it. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

/** Returns a student's id once for each of their absences in the course that wasn't excused. */
export const classAbsences =
  contributionPoint<
    (database: Database, courseId: string, studentIds: readonly string[]) => Promise<readonly string[]>
  >();
