/**
 * The grades that count. Scores are the points that graders gave. A student's `Standing` turns them into a grade, by
 * applying due dates, late deductions and the rule for which attempt counts. Every page of this slice gets its numbers
 * here, so they match the gradebook.
 */

import { present } from "#base/assert.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gradeOfWork, type WorkGrade } from "#shared/grade-totals/work-grade.ts";
import type { ActivityRow, GradeSteps, Reader, Standing } from "#slices/activities/api.ts";
import { anyActivitiesById, loadGradeSteps, loadStandings } from "#slices/activities/api.ts";
import type { Score, ScoredAttempt } from "#slices/grading/api.ts";
import { scoredAttempts, scoresOfWork, withScores } from "#slices/grading/api.ts";
import { attemptsToRegrade } from "../rubrics/regrading.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import type { GradesTable, SubmissionsTable } from "../tables.ts";
import { loadNewTestParts } from "./test-scores.ts";

/** One student's part in one submission. */
export type GradePlace = Pick<GradesTable, "assignment_id" | "submission_id" | "student_id">;

/** Returns a function that gives the scores of each of `places`. */
export async function loadScores(database: Database, places: readonly Omit<GradePlace, "assignment_id">[]) {
  const scores = await scoresOfWork(
    database,
    places.map((each) => each.submission_id),
    places.map((each) => each.student_id),
  );
  const byPlace = Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id));
  return (place: Omit<GradePlace, "assignment_id">): readonly Score[] =>
    byPlace.get(gradeKey(place.submission_id, place.student_id)) ?? [];
}

/** Whether an attempt has points. They still count after a later attempt is withdrawn, so graders can still correct them. */
export async function hasScores(database: Database, submissionId: string, attempt: number): Promise<boolean> {
  return (await scoresOfWork(database, [submissionId])).some((score) => score.attempt === attempt);
}

/** Identifies the grade that graders see for a submission. For group work, it's the grade of the member who owns it. */
export const placeOfWork = ({ id, assignment_id, student_id }: SubmissionsTable): GradePlace => ({
  submission_id: id,
  assignment_id,
  student_id,
});

export interface CountedGrade extends WorkGrade {
  readonly assignment: ActivityRow;
  readonly scores: readonly Score[];
  /** The attempts that have points. `attempts` has their late deductions. */
  readonly scored: readonly ScoredAttempt[];
  /**
   * The attempt to show with its feedback. It's the one that counts, or the latest if a person has graded that, staff haven't
   * chosen an attempt and names are shown.
   */
  readonly shown: ScoredAttempt | undefined;
  readonly isChosen: boolean;
  /** Null if another group's work counts for the student. */
  readonly standing: Standing | null;
  /** Whether the reader must not learn of lateness or other attempts, because that would reveal whose work it is. */
  readonly hidesNames: boolean;
  /** The same grade if it had other scores, or the assignment had another maximum. */
  recount(scores: readonly Score[], hundredthsMax?: number): CountedGrade;
}

/**
 * The points to show the reader. While names are hidden, these are the points before the late deduction, because
 * lateness could reveal whose work it is. The deduction still applies to the grade.
 */
export function pointsSeen({ hidesNames, shown, hundredths }: CountedGrade): number | null {
  return hidesNames ? (shown?.hundredths ?? null) : hundredths;
}

type Basis = Pick<CountedGrade, "assignment" | "standing" | "hidesNames">;

function count(basis: Basis, scores: readonly Score[], known: WorkGrade | null | undefined): CountedGrade {
  const { assignment, standing } = basis;
  const scored = scoredAttempts(scores, assignment.points_max_hundredths);
  const { work, lateDays } = standing ?? {};
  const attempts = scored.map(({ attempt, hundredths: givenHundredths }) => ({
    attempt,
    daysLate: work?.attempts.find((each) => each.attempt === attempt)?.daysLate ?? 0,
    givenHundredths,
  }));
  const latePolicy = work?.latePolicy ?? { kind: "none", percent: 0, floorPercent: 0 };
  const counts = work?.counts ?? assignment.counted_attempt;
  const steps = known ?? gradeOfWork({ attempts, latePolicy, counts }, lateDays?.spent ?? 0);
  const isChosen = typeof counts === "number";
  const latest = scored.at(-1);
  const counted = scored.find(({ attempt }) => attempt === steps.countedAttempt);
  const shown = !isChosen && !basis.hidesNames && latest?.isGradedByHand ? latest : (counted ?? latest);
  const recount: CountedGrade["recount"] = (
    others,
    points_max_hundredths = assignment.points_max_hundredths,
  ) => count({ ...basis, assignment: { ...assignment, points_max_hundredths } }, others, null);
  return { ...basis, ...steps, scores, scored, shown, isChosen, recount };
}

/** With the steps to the grade that counts in the gradebook. They're null while names are hidden, and for work that doesn't count. */
export type PlacedGrade = CountedGrade & { readonly counted: GradeSteps | null };

/** Returns a function that gives the grade of each of `places`, whether it has scores or not. */
export async function loadCountedGrades(looking: Looking, places: readonly GradePlace[], reader: Reader) {
  const { database } = looking;
  const assignments = await anyActivitiesById(
    database,
    places.map((each) => each.assignment_id),
  );
  const all = [...assignments.values()];
  const studentIds = [...new Set(places.map((each) => each.student_id))];
  const isHidden = (row: ActivityRow) => reader === "staff" && row.hides_names;
  const named = await loadStandings(
    looking,
    all.filter((row) => !isHidden(row)),
    { studentIds, reader },
  );
  // Which attempt counts depends on lateness, so that is needed although it's never shown.
  const hidden = await loadStandings(looking, all.filter(isHidden), { studentIds, reader: "system" });
  const ofGroups = all.flatMap((row) => (row.group_set_id === null ? [] : row.id));
  const counting = await workThatCounts(tablesOf(database), { assignments: ofGroups, studentIds });
  const scoresOf = await loadScores(database, places);
  const stepsOf = await loadGradeSteps(looking, all);
  return (place: GradePlace): PlacedGrade => {
    const { assignment_id, submission_id, student_id } = place;
    const assignment = present(assignments.get(assignment_id), "a submission has its assignment");
    const hidesNames = isHidden(assignment);
    const countedId = counting.get(gradeKey(assignment_id, student_id))?.submissionId ?? submission_id;
    const standing =
      countedId === submission_id ? (hidesNames ? hidden : named)(assignment, student_id) : null;
    const counted = hidesNames || standing === null ? null : stepsOf(assignment, standing);
    return { ...count({ assignment, standing, hidesNames }, scoresOf(place), standing?.steps), counted };
  };
}

/** A submission's grade as it is, and as it is with today's test scores. */
export interface WorkToCount {
  readonly grade: CountedGrade;
  readonly withTests: CountedGrade;
  /** The attempt that graders get, unless they ask for another: the latest while it has no points, or else the one to show. */
  readonly attempt: number;
}

/** Returns a function that gives the `WorkToCount` for each of `works`, which are all for `assignment`. */
export async function loadWorkToCount(
  looking: Looking,
  assignment: ActivityRow,
  works: readonly SubmissionsTable[],
) {
  const gradeOf = await loadCountedGrades(looking, works.map(placeOfWork), "staff");
  const newParts = await loadNewTestParts(
    looking,
    assignment,
    works.map(({ id }) => id),
  );
  return (work: SubmissionsTable): WorkToCount => {
    const grade = gradeOf(placeOfWork(work));
    const parts = newParts(work.id, work.student_id, grade.scores);
    const withTests = parts.length === 0 ? grade : grade.recount(withScores(grade.scores, parts));
    const isWaiting =
      (work.withdrawn_at === null || grade.shown === undefined) &&
      work.latest_at_choice !== work.attempt &&
      withTests.scored.at(-1)?.attempt !== work.attempt;
    return {
      grade,
      withTests,
      attempt: isWaiting ? work.attempt : (withTests.shown?.attempt ?? work.attempt),
    };
  };
}

/** The attempt of one submission that graders get. While names are hidden, they can't ask for another. */
export async function attemptForGraders(
  looking: Looking,
  assignment: ActivityRow,
  work: SubmissionsTable,
  asked: number | undefined,
): Promise<number> {
  if (asked !== undefined && !assignment.hides_names) return asked;
  if (work.attempt === 1) return 1;
  const { attempt, grade } = (await loadWorkToCount(looking, assignment, [work]))(work);
  const isNew = !grade.scored.some((each) => each.attempt === attempt);
  if (isNew) return attempt;
  return (await attemptsToRegrade(tablesOf(looking.database), work))[0] ?? work.waiting_attempt ?? attempt;
}
