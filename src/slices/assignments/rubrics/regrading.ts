/** Grades that a changed rubric leaves incomplete. They stay as they are, and their submissions go back to the graders. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { recordAllFacts } from "#slices/activities/api.ts";
import { isAmong } from "#slices/courses/api.ts";
import {
  addsToTests,
  adoptRubric,
  currentRubric,
  type RubricRow,
  type Score,
  selectScores,
  startOf,
} from "#slices/grading/api.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/**
 * Whether a grader's score leaves some of the rubric ungraded: its levels are of another version, or it only confirmed the tests
 * before the rubric added to them. Other points without levels are a whole grade.
 */
function isOutdated(score: Score, rubric: RubricRow): boolean {
  if (score.source !== "grader" || rubric.criteria.length === 0) return false;
  if (score.rubric_version !== null) return score.rubric_version !== rubric.version;
  const isEarlier = score.graded_at < (rubric.applied_at ?? Infinity);
  return isEarlier && addsToTests(rubric) && !score.replaces_tests && startOf(score) <= 0;
}

/** Whether one student's scores for a submission need a grader. Every graded attempt matters, because any could come to count. */
export function needsRegrading(scores: readonly Score[], rubric: RubricRow): boolean {
  const hasOnlyTests = scores.length > 0 && scores.every(({ source }) => source === "tests");
  return hasOnlyTests ? addsToTests(rubric) : scores.some((score) => isOutdated(score, rubric));
}

/** All scores of the grades that need a grader under this rubric: in its whole assignment, or in one submission. */
export async function scoresToRegrade(db: Db, rubric: RubricRow, submissionId?: string): Promise<Score[]> {
  let grades = db
    .selectFrom("grades")
    .select(["submission_id", "student_id"])
    .where("assignment_id", "=", rubric.activity_id);
  let scores = selectScores(db).where("activity_id", "=", rubric.activity_id);
  if (submissionId !== undefined) {
    grades = grades.where("submission_id", "=", submissionId);
    scores = scores.where("work_id", "=", submissionId);
  }
  const byGrade = Map.groupBy(await scores.execute(), (each) => gradeKey(each.work_id, each.student_id));
  return (await grades.execute())
    .map((grade) => byGrade.get(gradeKey(grade.submission_id, grade.student_id)) ?? [])
    .filter((own) => needsRegrading(own, rubric))
    .flat();
}

/** The attempts that were graded with an earlier rubric and wait to be graded again, latest first. */
export async function attemptsToRegrade(db: Db, work: SubmissionsTable): Promise<number[]> {
  const rubric = work.needs_regrading ? await currentRubric(db, work.assignment_id) : null;
  if (rubric === null) return [];
  const outdated = (await scoresToRegrade(db, rubric, work.id)).filter((score) => isOutdated(score, rubric));
  return [...new Set(outdated.map(({ attempt }) => attempt))].sort((one, other) => other - one);
}

/** Call it after grading. The submission stops waiting once no attempt of any member needs a grader. */
export async function noteRegrading(tx: Db, work: SubmissionsTable, rubric: RubricRow | null): Promise<void> {
  if (!work.needs_regrading || (rubric !== null && (await scoresToRegrade(tx, rubric, work.id)).length > 0))
    return;
  await tx.updateTable("submissions").set({ needs_regrading: false }).where("id", "=", work.id).execute();
}

/** Makes a rubric the current one, once all grades that fit it have moved. The others then wait for a grader. */
export async function makeCurrent(tx: Db, rubric: RubricRow, now: number): Promise<RubricRow> {
  const ids = new Set((await scoresToRegrade(tx, rubric)).map(({ work_id }) => work_id));
  const submissions = tx.updateTable("submissions").where("assignment_id", "=", rubric.activity_id);
  const { numUpdatedRows } = await submissions
    .set({ needs_regrading: false })
    .where("needs_regrading", "=", true)
    .executeTakeFirstOrThrow();
  if (ids.size > 0) await submissions.set({ needs_regrading: true }).where(isAmong("id", ids)).execute();
  if (ids.size > 0 || numUpdatedRows > 0) await recordAllFacts(tx, rubric.activity_id);
  return adoptRubric(tx, rubric, now);
}
