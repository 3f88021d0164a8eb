/** Grades for the API, with their levels, files and the steps that lead to them. */

import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Reader } from "#slices/activities/api.ts";
import { shownDeduction } from "#slices/activities/api.ts";
import { extraPointsIn, fromHundredths, shownDeductions, testsByHandOf } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { levelReader } from "../rubrics/rubrics.ts";
import type { Grade } from "../submissions/grade-schema.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { loadCountedGrades, type PlacedGrade } from "./counted-grades.ts";
import { feedbackFileOf, loadFeedbackFiles } from "./feedback-files.ts";

const pointsOf = (hundredths: number | null) => (hundredths === null ? null : fromHundredths(hundredths));

/**
 * Returns a function that gives each of `grades` for the API, or null if it has no scores. Its details are those of `attempt` if that
 * has points. `points` is always that of the attempt that counts.
 */
export async function gradeReader(
  database: Database,
  grades: readonly (readonly [GradesTable, PlacedGrade])[],
) {
  const db = tablesOf<AssignmentsTables>(database);
  const rows = grades.map(([row]) => row);
  const scores = grades.flatMap(([, grade]) => grade.scores);
  const people = await peopleByIds(
    db,
    [...rows, ...scores].map((each) => each.graded_by),
  );
  const levelsOf = await levelReader(
    db,
    scores.map((each) => ({ ...each, assignment_id: each.activity_id })),
  );
  const filesOf = await loadFeedbackFiles(db, rows);
  return (row: GradesTable, grade: PlacedGrade, attempt?: number): Grade | null => {
    const { assignment, standing, hidesNames } = grade;
    const shown = grade.scored.find((each) => each.attempt === attempt) ?? grade.shown;
    if (shown === undefined) return null;
    const stepsOf = (number: number) => grade.attempts.find((each) => each.attempt === number);
    const late = shownDeduction(hidesNames ? undefined : stepsOf(shown.attempt));
    const { byGrader, isGradedByHand } = shown;
    // While names are hidden, a page can't tell that this grade is another attempt's, and would offer these points again.
    const byHand = hidesNames && shown.attempt !== (attempt ?? shown.attempt) ? null : testsByHandOf(shown);
    const { graded_by: graderId, graded_at: gradedAt } = (isGradedByHand && byGrader) || row;
    return {
      points: fromHundredths((hidesNames ? null : grade.hundredths) ?? shown.hundredths),
      pointsMax: fromHundredths(assignment.points_max_hundredths),
      feedback: byGrader?.feedback ?? "",
      attempt: hidesNames ? 1 : shown.attempt,
      gradedBy: { personId: graderId, name: people.get(graderId)?.name ?? "" },
      gradedAt,
      releasedAt: row.released_at,
      rawPoints: fromHundredths(shown.hundredths),
      testPoints: pointsOf(shown.testHundredths),
      testsByHand: byHand && {
        points: fromHundredths(byHand.hundredths),
        pointsMax: fromHundredths(byHand.hundredthsMax),
      },
      ...late,
      lateDueAt: late.latePercent === 0 ? null : (standing?.lateAfter ?? null),
      lateDays: hidesNames ? 0 : (standing?.lateDays?.spent ?? 0),
      isLateWaived: !hidesNames && isGradedByHand && byGrader?.waives_lateness === true,
      isAdjusted: byGrader?.is_adjusted === true,
      levels: byGrader === null ? [] : levelsOf({ ...byGrader, assignment_id: assignment.id }),
      feedbackFiles: filesOf(row).map(feedbackFileOf),
      ...shownDeductions(shown),
      countedAttempt: hidesNames ? 1 : (grade.countedAttempt ?? shown.attempt),
      isChosen: !hidesNames && grade.isChosen,
      attempts: (hidesNames ? [] : grade.scored).map((each) => ({
        attempt: each.attempt,
        rawPoints: fromHundredths(each.hundredths),
        ...shownDeduction(stepsOf(each.attempt)),
        points: fromHundredths(stepsOf(each.attempt)?.hundredths ?? each.hundredths),
        feedback: each.isGradedByHand ? (each.byGrader?.feedback ?? "") : "",
      })),
      enteredPoints: grade.counted?.enteredPoints ?? null,
      extraPoints: extraPointsIn(shown),
      steps: grade.counted,
    };
  };
}

/** Returns a function that gives each of `rows` for the API, as the reader may see it. */
export async function loadShownGrades(looking: Looking, rows: readonly GradesTable[], reader: Reader) {
  const countedOf = await loadCountedGrades(looking, rows, reader);
  const counted = new Map(rows.map((row) => [row, countedOf(row)]));
  const read = await gradeReader(looking.database, [...counted]);
  return (row: GradesTable | undefined, attempt?: number): Grade | null => {
    const grade = row && counted.get(row);
    return row && grade ? read(row, grade, attempt) : null;
  };
}
