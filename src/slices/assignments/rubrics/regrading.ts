/** Grades that a changed rubric leaves incomplete. They stay as they are, and their submissions go back to the graders. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { recordAllFacts } from "#slices/activities/api.ts";
import { isAmong } from "#slices/courses/api.ts";
import { addsToTests, adoptRubric, type RubricRow, type Score, selectScores } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/**
 * Whether one student's scores for a submission leave some of the rubric ungraded: its levels are of another version, or there are only
 * tests where the rubric adds to them. Points that a grader entered without levels are a whole grade.
 */
export function needsRegrading(scores: readonly Score[], rubric: RubricRow): boolean {
  const byGrader = scores.findLast(({ source }) => source === "grader");
  if (byGrader === undefined) return addsToTests(rubric);
  return rubric.criteria.length > 0 && (byGrader.rubric_version ?? rubric.version) !== rubric.version;
}

/** The ids of the submissions for which that is so. */
export async function submissionsToRegrade(db: Db, rubric: RubricRow): Promise<Set<string>> {
  const scores = await selectScores(db).where("activity_id", "=", rubric.activity_id).execute();
  const grades = [...Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id)).values()];
  return new Set(
    grades.filter((own) => needsRegrading(own, rubric)).flatMap((own) => own.map(({ work_id }) => work_id)),
  );
}

/** Makes a rubric the current one, once all grades that fit it have moved. The others then wait for a grader. */
export async function makeCurrent(tx: Db, rubric: RubricRow, now: number): Promise<RubricRow> {
  const ids = await submissionsToRegrade(tx, rubric);
  const submissions = tx.updateTable("submissions").where("assignment_id", "=", rubric.activity_id);
  const { numUpdatedRows } = await submissions
    .set({ needs_regrading: false })
    .where("needs_regrading", "=", true)
    .executeTakeFirstOrThrow();
  if (ids.size > 0) await submissions.set({ needs_regrading: true }).where(isAmong("id", ids)).execute();
  if (ids.size > 0 || numUpdatedRows > 0) await recordAllFacts(tx, rubric.activity_id);
  return adoptRubric(tx, rubric, now);
}
