/** Writes what a grader gives: scores for everyone the attempt counts for, with the history. */

import type { Kysely } from "kysely";
import type { Contributors } from "#kernel/contributions/point.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import {
  addsToTests,
  applyDeductions,
  bestOf,
  type Choice,
  currentRubric,
  type DeductedPoints,
  deduct,
  dropScores,
  fromHundredths,
  type NameView,
  pointsOfChoices,
  type RubricRow,
  refuseWhileApplying,
  rubricsInForce,
  type Score,
  saveScore,
  scaledTestsByHand,
  scoredAttempts,
  scorePoints,
  scoresOfWork,
  startOf,
  toHundredths,
  withScores,
} from "#slices/grading/api.ts";
import { submissionGraded } from "../events.ts";
import { watchReleasedGrades } from "../release/changed-grades.ts";
import { noteRegrading } from "../rubrics/regrading.ts";
import { recordWork } from "../submissions/facts.ts";
import { requireWithin } from "../submissions/submission.ts";
import { countedFor, countedMembers } from "../submissions/take-part.ts";
import type { AssignmentsTable, AssignmentsTables, GradesTable, SubmissionsTable } from "../tables.ts";
import { addChange, type Change, type GradeContext } from "./change-scores.ts";
import { loadNewTestParts, loadTestScore } from "./test-scores.ts";

type Db = Kysely<AssignmentsTables>;

/** The grade as the grader gives it. */
export interface GivenGrade extends DeductedPoints {
  readonly levels: readonly Choice[] | null;
  readonly rubricVersion: number | null;
  readonly feedback: string;
  /** Whether it's from a rubric that leaves some of the points to tests. Otherwise it's the attempt's total. */
  readonly addsToTests: boolean;
  /** With such a rubric: what the grader gives in place of the tests' score, or null. */
  readonly testsByHand: Score["tests_by_hand"];
}

/** The context of a command in which someone grades. */
export type Grading = GradeContext & { readonly slices: Contributors };

/** One attempt of a submission. */
export interface AttemptOfWork {
  readonly assignment: AssignmentsTable;
  readonly work: SubmissionsTable;
  readonly attempt: number;
}

/** Gets the points from points or levels, less the deductions. Deductions alone are taken off the maximum. */
export async function givenGrade(
  { tx, slices }: Pick<Grading, "tx" | "slices">,
  { assignment, work, attempt }: AttemptOfWork,
  input: {
    readonly points?: number | undefined;
    readonly levels?: readonly Choice[] | undefined;
    readonly testPointsByHand?: number | undefined;
    readonly countsTestScore?: boolean;
    readonly deductionIds: readonly string[];
    readonly feedback: string;
    readonly replacesLevels: boolean;
  },
): Promise<GivenGrade> {
  const rubrics = await rubricsInForce(tx, assignment.id);
  refuseWhileApplying(rubrics);
  const { feedback, levels, points } = input;
  const applied = await applyDeductions(tx, { activity: assignment, partId: "" }, input.deductionIds);
  if (levels === undefined ? points === undefined && applied.length === 0 : points !== undefined)
    throw invalidField("points", "Send either points, or a level for each criterion of the rubric.");
  if (input.countsTestScore && input.testPointsByHand !== undefined)
    throw invalidField("testPointsByHand", "Send either your own points for the tests, or countsTestScore.");
  const earlier = (await scoresOfWork(tx, [work.id])).filter((each) => each.attempt === attempt);
  const isWholeGrade = levels !== undefined && !addsToTests(rubrics.current);
  const kept =
    input.countsTestScore || isWholeGrade ? undefined : earlier.find((each) => each.tests_by_hand !== null);
  const testsByHand =
    checkedTestsByHand(input.testPointsByHand, levels === undefined ? null : rubrics.current) ??
    keptTestsByHand(kept, rubrics.current);
  if (levels === undefined) {
    if (!input.replacesLevels) requireNoLevels(earlier);
    const max = assignment.points_max_hundredths;
    const { ceiling } = await loadTestScore({ database: tx, slices }, assignment, work.id, attempt);
    const start = points === undefined ? max : requireWithin(toHundredths(points), ceiling);
    return {
      ...deduct(start, applied),
      levels: null,
      rubricVersion: null,
      feedback,
      addsToTests: false,
      testsByHand,
    };
  }
  const { current } = rubrics;
  if (current === null || current.criteria.length === 0)
    throw invalidField("levels", "This assignment has no rubric. Send points.");
  return {
    ...deduct(pointsOfChoices(current.criteria, levels), applied),
    levels,
    rubricVersion: current.version,
    feedback,
    addsToTests: addsToTests(current),
    testsByHand,
  };
}

/** Refuses more points than `rubric` leaves to the tests. It's null for a grade without levels. */
function checkedTestsByHand(points: number | undefined, rubric: RubricRow | null): Score["tests_by_hand"] {
  if (points === undefined) return null;
  if (rubric === null || !addsToTests(rubric))
    throw invalidField(
      "testPointsByHand",
      "Send these only with the levels of a rubric that leaves points to tests.",
    );
  const hundredths = toHundredths(points);
  const hundredthsMax = rubric.points_max_hundredths - bestOf(rubric.criteria);
  if (hundredths > hundredthsMax)
    throw invalidField("testPointsByHand", `Enter 0 to ${fromHundredths(hundredthsMax)} points.`);
  return { hundredths, hundredthsMax };
}

/** They keep their share of what the rubric now leaves to the tests. */
function keptTestsByHand(score: Score | undefined, rubric: RubricRow | null): Score["tests_by_hand"] {
  if (score === undefined) return null;
  return rubric !== null && addsToTests(rubric)
    ? scaledTestsByHand(score, rubric.points_max_hundredths - bestOf(rubric.criteria))
    : score.tests_by_hand;
}

/** Points alone would delete the levels and comments that someone gave and the student may have seen. */
function requireNoLevels(earlier: readonly Score[]): void {
  if (earlier.some((each) => each.levels !== null))
    throw new Refusal(
      "graded_by_rubric",
      "This submission was graded with the rubric. Send a level for each criterion, or set replacesLevels to replace the levels with points.",
    );
}

/** Refuses a grade meant for another student, and a withdrawn submission unless it `correctsGrade` of an earlier attempt. */
export function requireGradable(
  work: SubmissionsTable,
  {
    studentId,
    names,
    correctsGrade,
  }: { readonly studentId: string | undefined; readonly names: NameView; readonly correctsGrade?: boolean },
): void {
  if (studentId !== undefined && studentId !== names.idOf(work.student_id))
    throw invalidField("studentId", "This submission belongs to another student. Nothing was graded.");
  if (work.withdrawn_at !== null && !correctsGrade)
    throw new Refusal(
      "withdrawn",
      "This submission was withdrawn. You can grade it once the student submits again.",
      {
        kind: "failed_precondition",
      },
    );
}

/** The adjustments by the real ids of the members. */
export async function adjustedBy(
  { tx, slices }: Pick<Grading, "tx" | "slices">,
  { assignment, work, attempt }: AttemptOfWork,
  given: readonly { readonly studentId: string; readonly points: number }[],
  names: NameView,
): Promise<ReadonlyMap<string, number>> {
  if (given.length === 0) return new Map();
  if (names.hidesNames)
    throw invalidField(
      "adjustments",
      "You can give members different points once names are shown. Until then, you don't see who is in the group.",
    );
  const members = new Set(await countedMembers(tx, work, attempt));
  const { ceiling } = await loadTestScore({ database: tx, slices }, assignment, work.id, attempt);
  return new Map(
    given.map(({ studentId, points }, at) => {
      if (!members.has(studentId))
        throw invalidField(`adjustments.${at}.studentId`, "This submission doesn't count for this person.");
      return [studentId, requireWithin(toHundredths(points), ceiling)];
    }),
  );
}

/** What a grader has decided about an attempt. */
export interface GraderDecision {
  readonly grade: GivenGrade;
  readonly waivesLateness: boolean;
  /** Points of group members that differ from the group's, after deductions, by the student's id. */
  readonly adjusted: ReadonlyMap<string, number>;
}

interface PartFacts {
  readonly testScore: number | undefined;
  readonly hundredthsMax: number;
  /** The grader's earlier part, if it gives 0 on top of today's score. */
  readonly partAtZero: Score | null;
  /** Whether the earlier grade was a 0 that replaces the tests. */
  readonly wasFinalZero: boolean;
}

/** The grader's part of one student's attempt. Graders enter a total, and what the tests gave is taken out of it. */
function graderPart(
  { grade, waivesLateness, adjusted }: GraderDecision,
  studentId: string,
  { testScore, hundredthsMax, partAtZero, wasFinalZero }: PartFacts,
) {
  const applied = grade.deductions?.applied ?? [];
  const tests = grade.testsByHand?.hundredths ?? Math.min(Math.max(0, testScore ?? 0), hundredthsMax);
  const own = adjusted.get(studentId);
  const common = startOf(grade) + (grade.addsToTests ? tests : 0);
  const typed =
    own === undefined || own === deduct(common, applied).hundredths
      ? common
      : own - scorePoints(0, applied).hundredths;
  // After a low score, the form shows 0 and sends it back. No one has decided that, so the earlier part stays.
  const kept = partAtZero === null ? Infinity : tests + startOf(partAtZero);
  const keepsPart = partAtZero?.is_adjusted
    ? own === 0 && kept + scorePoints(0, applied).hundredths <= 0
    : own === undefined && grade.levels === null && common === 0 && kept <= 0;
  const total = keepsPart ? kept : typed;
  const isOwnZero = own === 0 && (total !== common || grade.addsToTests || testScore !== undefined);
  // A zero in spite of passed tests or the group's points is a verdict, and a member can get full points in spite of the group's deductions.
  const isFinalZero = total === 0 && (tests > 0 || (wasFinalZero && grade.levels === null));
  const isVerdict = !keepsPart && (isFinalZero || isOwnZero || (own !== undefined && total > hundredthsMax));
  const replaces_tests =
    isVerdict || (!grade.addsToTests && (grade.levels !== null || testScore === undefined));
  return {
    ...scorePoints(replaces_tests ? total : total - tests, applied),
    replaces_tests,
    tests_by_hand: grade.testsByHand,
    extra_hundredths: null,
    is_adjusted: own !== undefined && (total !== common || isOwnZero),
    waives_lateness: waivesLateness,
    levels: grade.levels,
    chosen_levels: null,
    exact_shares: null,
    rubric_version: grade.rubricVersion,
    feedback: grade.feedback,
  };
}

/** Grades an attempt for everyone it counts for, and applies today's test scores of all their attempts. Without a decision, only that. */
export async function putGrades(
  context: Grading,
  { assignment, work, attempt }: AttemptOfWork,
  decision: GraderDecision | null,
  change: Change,
): Promise<void> {
  const { tx, now, by, emit, slices } = context;
  const { id: submissionId, assignment_id: assignmentId, course_id: courseId } = work;
  const hundredthsMax = assignment.points_max_hundredths;
  const authors = new Set(await countedMembers(tx, work, attempt));
  if (attempt === work.attempt) authors.add(work.student_id);
  // Other members of a group only get the scores of their own attempts.
  const members = authors.union(new Set(await countedFor(tx, work)));
  if (decision !== null && authors.size === 0)
    throw invalidField("attempt", "This attempt no longer counts for anyone.");
  const grades = await gradesOf(tx, submissionId);
  const announce = await watchReleasedGrades(context, [...grades.values()]);
  const gradedIds = new Set<string>();
  const scores = Map.groupBy(await scoresOfWork(tx, [submissionId]), (each) => each.student_id);
  // Scores that were kept for someone with another group's work would now be out of date. If they come back, they wait for a grader.
  for (const id of scores.keys())
    if (!members.has(id) && !grades.has(id)) await dropScores(tx, submissionId, id);
  const newTestParts = await loadNewTestParts({ database: tx, slices }, assignment, [submissionId]);
  const rubric = await currentRubric(tx, assignmentId);
  const graded = { graded_by: by, graded_at: now };
  // A member whose own points are removed starts from this.
  const groupPart = [...authors]
    .flatMap(
      (id) => scores.get(id)?.findLast((each) => each.source === "grader" && each.attempt <= attempt) ?? [],
    )
    .find((each) => !each.is_adjusted && !each.replaces_tests);
  for (const studentId of members) {
    const before = scores.get(studentId) ?? [];
    const parts: Score[] = newTestParts(submissionId, studentId, before).map((part) => ({
      ...part,
      ...graded,
    }));
    const tests = withScores(before, parts).find(
      (each) => each.attempt === attempt && each.source === "tests",
    );
    const today = scoredAttempts(withScores(before, parts), hundredthsMax).find(
      (each) => each.attempt === attempt,
    );
    const isAtZero = today?.hundredths === 0 && today.testHundredths !== null;
    const joinsGroup =
      tests !== undefined && !decision?.adjusted.has(studentId) && today?.byGrader?.is_adjusted !== false;
    if (decision !== null && authors.has(studentId))
      parts.push({
        ...{ work_id: submissionId, student_id: studentId, attempt, part_id: "", source: "grader" },
        ...{ activity_id: assignmentId, course_id: courseId, hundredths_max: hundredthsMax, ...graded },
        ...graderPart(decision, studentId, {
          testScore: tests?.hundredths,
          wasFinalZero:
            today?.byGrader?.replaces_tests === true &&
            !today.byGrader.is_adjusted &&
            startOf(today.byGrader) === 0,
          partAtZero: joinsGroup ? (groupPart ?? null) : isAtZero ? today.byGrader : null,
          hundredthsMax: hundredthsMax + (tests?.extra_hundredths ?? 0),
        }),
        // The grader can't see a waiver while names are hidden, so they must not remove it.
        ...(assignment.hides_names &&
          before.some((each) => each.attempt === attempt && each.waives_lateness) && {
            waives_lateness: true,
          }),
      });
    const scored = scoredAttempts(withScores(before, parts), hundredthsMax);
    const latest = scored.at(-1);
    if (latest === undefined || parts.length === 0) continue;
    // The tests alone would make a rubric that no one has filled in count as 0.
    if (addsToTests(rubric) && before.length === 0 && latest.byGrader === null) continue;
    for (const part of parts) await saveScore(tx, part);
    const place = {
      submission_id: submissionId,
      student_id: studentId,
      course_id: courseId,
      assignment_id: assignmentId,
    };
    const row = { attempt: latest.attempt, ...graded };
    await tx
      .insertInto("grades")
      .values({ ...place, ...row, released_at: null, release_id: null })
      .onConflict((conflict) => conflict.columns(["submission_id", "student_id"]).doUpdateSet(row))
      .execute();
    const earlier = scoredAttempts(before, hundredthsMax);
    const from = (earlier.find((each) => each.attempt === attempt) ?? earlier.at(-1))?.hundredths ?? null;
    await addChange(context, place, scored.find((each) => each.attempt === attempt) ?? latest, {
      ...change,
      from,
    });
    emit(submissionGraded, { assignmentId, courseId, submissionId, studentId, attempt });
    gradedIds.add(studentId);
  }
  await noteRegrading(tx, work, rubric);
  await recordWork(tx, assignmentId, members);
  await announce(gradedIds);
}

/** The grades of a submission by student, also those for earlier attempts. */
export async function gradesOf(tx: Db, submissionId: string): Promise<ReadonlyMap<string, GradesTable>> {
  const rows = await tx.selectFrom("grades").selectAll().where("submission_id", "=", submissionId).execute();
  return new Map(rows.map((row) => [row.student_id, row]));
}
