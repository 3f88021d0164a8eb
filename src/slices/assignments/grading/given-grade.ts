/** Checks what a grader sends: points or levels, deductions, points for the tests, and those of single members of a group. */

import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import {
  addsToTests,
  applyDeductions,
  bestOf,
  type Choice,
  deduct,
  fromHundredths,
  type NameView,
  pointsOfChoices,
  type RubricRow,
  refuseWhileApplying,
  rubricsInForce,
  type Score,
  scaledTestsByHand,
  scoresOfWork,
  toHundredths,
  withExtraPoints,
} from "#slices/grading/api.ts";
import { requireWithin } from "../submissions/submission.ts";
import { countedMembers } from "../submissions/take-part.ts";
import type { AttemptOfWork, Grading } from "./grade-writer.ts";
import type { GivenGrade } from "./grader-part.ts";
import { loadTestScore } from "./test-scores.ts";

/** Gets the points from points or levels, less the deductions. Deductions alone are taken off the maximum. */
export async function givenGrade(
  { tx, slices }: Pick<Grading, "tx" | "slices">,
  { assignment, work, attempt }: AttemptOfWork,
  input: {
    readonly points?: number | undefined;
    readonly levels?: readonly Choice[] | undefined;
    readonly testPointsByHand?: number | undefined;
    readonly countsTestScore?: boolean;
    readonly extraPoints?: number;
    readonly deductionIds: readonly string[];
    readonly feedback: string;
    readonly replacesLevels: boolean;
  },
): Promise<GivenGrade> {
  const rubrics = await rubricsInForce(tx, assignment.id);
  refuseWhileApplying(rubrics);
  const { feedback, levels, points } = input;
  const deductions = await applyDeductions(tx, { activity: assignment, partId: "" }, input.deductionIds);
  const extra = toHundredths(input.extraPoints ?? 0);
  if (Math.abs(extra) > assignment.points_max_hundredths)
    throw invalidField(
      "extraPoints",
      `Add or take at most ${fromHundredths(assignment.points_max_hundredths)} points.`,
    );
  const applied = withExtraPoints(deductions, extra);
  if (levels === undefined ? points === undefined && deductions.length === 0 : points !== undefined)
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

/** The points that a grader gave earlier in place of the test score, scaled to what the rubric now leaves to the tests. */
function keptTestsByHand(score: Score | undefined, rubric: RubricRow | null): Score["tests_by_hand"] {
  if (score === undefined) return null;
  return rubric !== null && addsToTests(rubric)
    ? scaledTestsByHand(score, rubric.points_max_hundredths - bestOf(rubric.criteria))
    : score.tests_by_hand;
}

/**
 * Refuses plain points for work that was graded with the rubric. They would delete the levels and comments that someone gave and
 * the student may have seen.
 */
function requireNoLevels(earlier: readonly Score[]): void {
  if (earlier.some((each) => each.levels !== null))
    throw new Refusal(
      "graded_by_rubric",
      "This submission was graded with the rubric. Send a level for each criterion, or set replacesLevels to replace the levels with points.",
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
      if (given.findIndex((each) => each.studentId === studentId) < at)
        throw invalidField(`adjustments.${at}.studentId`, "This member is listed twice.");
      return [studentId, requireWithin(toHundredths(points), ceiling)];
    }),
  );
}
