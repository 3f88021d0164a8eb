/** What a job that changes scores will do to students' points, so that the instructor can be asked first. */

import { gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ForecastPoints, GradeForecast } from "#kernel/contributions/grade-changes.ts";
import { type Score, scoredAttempts, selectScores } from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import type { AssignmentsTables } from "../tables.ts";

/** `change` is the function that the job applies to each score. It returns null for a score that stays. */
export async function forecastScores(
  database: Database,
  assignmentId: string,
  change: (score: Score) => Score | null,
): Promise<GradeForecast> {
  const db = tablesOf<AssignmentsTables>(database);
  const { points_max_hundredths: max } = await assignmentRow(db, assignmentId);
  const scores = await selectScores(db).where("activity_id", "=", assignmentId).execute();
  const byGrade = Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id));
  const studentIds = [...new Set(scores.map((each) => each.student_id))];
  const counted = await workThatCounts(db, { assignments: [assignmentId], studentIds });
  const points = new Map<string, ForecastPoints>();
  for (const { submissionId, studentId } of counted.values()) {
    const own = byGrade.get(gradeKey(submissionId, studentId)) ?? [];
    const before = scoredAttempts(own, max);
    const attempts = scoredAttempts(
      own.map((score) => change(score) ?? score),
      max,
    );
    const isSame =
      attempts.length === before.length &&
      attempts.every(({ hundredths }, at) => hundredths === before[at]?.hundredths);
    if (!isSame) points.set(studentId, { hundredths: attempts.at(-1)?.hundredths ?? null, attempts });
  }
  return { activityId: assignmentId, points };
}
