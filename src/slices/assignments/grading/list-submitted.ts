/** Lets other slices go through a class's submissions in batches. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isAmong } from "#slices/courses/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { latestAttempts } from "./gradable.ts";

/** The submissions that aren't withdrawn, with their latest attempt, in the order of their ids. `among` is from `visibleStudents`. */
export function listSubmitted(database: Database, assignmentId: string, among?: ReadonlySet<string>) {
  return latestAttempts(tablesOf<AssignmentsTables>(database), assignmentId, undefined)
    .select(["work.id", "work.attempt"])
    .where(isAmong("work.student_id", among))
    .orderBy("work.id")
    .execute();
}
