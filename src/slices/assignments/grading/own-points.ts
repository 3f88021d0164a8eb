/** Which members of a group have points of their own, so that those are never taken for the group's. */

import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { loadAdjustments, scoresOfWork } from "#slices/grading/api.ts";
import type { AssignmentsTable, SubmissionsTable } from "../tables.ts";

/** Returns a function that says whose points a member has in one of `works`, as last graded up to an attempt. Null if they have none. */
export async function loadWhosePoints(
  database: Database,
  assignment: AssignmentsTable,
  works: readonly SubmissionsTable[],
) {
  const scores = await scoresOfWork(
    database,
    works.flatMap((work) => (work.group_id === null ? [] : work.id)),
  );
  const adjustmentOf = await loadAdjustments(database, assignment, scores);
  const byMember = Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id));
  return (work: SubmissionsTable, studentId: string, attempt: number): "group" | "own" | null => {
    const score = byMember
      .get(gradeKey(work.id, studentId))
      ?.findLast((each) => each.source === "grader" && each.attempt <= attempt);
    if (score === undefined) return null;
    return score.is_adjusted || adjustmentOf(score).difference !== 0 ? "own" : "group";
  };
}
