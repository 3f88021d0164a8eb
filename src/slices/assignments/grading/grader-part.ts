/** Graders enter a total, but we store it without the automatic tests' score, so that score can change without anyone grading again. */

import {
  type Choice,
  type DeductedPoints,
  deduct,
  type Score,
  scorePoints,
  startOf,
  sumOf,
} from "#slices/grading/api.ts";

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

/** What a grader has decided about an attempt. */
export interface GraderDecision {
  readonly grade: GivenGrade;
  readonly waivesLateness: boolean;
  /** Points of group members that differ from the group's, after deductions, by the student's id. */
  readonly adjusted: ReadonlyMap<string, number>;
}

type StoredPart = Pick<Score, "attempt" | "hundredths" | "hundredths_max" | "deductions" | "replaces_tests">;

/** How one student's attempt stands before the save. */
interface PartFacts {
  readonly attempt: number;
  /** The current score of the attempt's automatic tests, if there is one. */
  readonly testScore: number | undefined;
  /** The assignment's points, and any extra credit from the tests. */
  readonly hundredthsMax: number;
  /** The part that was last stored for the student or their group, up to this attempt. */
  readonly groupPart: StoredPart | undefined;
  /** The part that was last stored for this student, if their points differ from their group's. */
  readonly ownPart: StoredPart | undefined;
}

/** The columns of the grader's score for one student. docs/reference/code-tests.md has the rules. */
export function graderPart(
  { grade, waivesLateness, adjusted }: GraderDecision,
  studentId: string,
  facts: PartFacts,
) {
  const { start, replacesTests, isOwn } = partOf(grade, adjusted.get(studentId), facts);
  return {
    ...scorePoints(start, grade.deductions?.applied ?? []),
    replaces_tests: replacesTests,
    tests_by_hand: grade.testsByHand,
    extra_hundredths: null,
    is_adjusted: isOwn,
    waives_lateness: waivesLateness,
    levels: grade.levels,
    chosen_levels: null,
    exact_shares: null,
    rubric_version: grade.rubricVersion,
    feedback: grade.feedback,
  };
}

/** `own` is what was entered for this member, after deductions. `start` is the part before deductions. */
function partOf(
  grade: GivenGrade,
  own: number | undefined,
  { attempt, testScore, hundredthsMax, groupPart, ownPart }: PartFacts,
) {
  const afterDeductions = (start: number, { deductions }: DeductedPoints) =>
    deduct(start, deductions?.applied ?? []).hundredths;
  const within = (hundredths: number) => Math.min(Math.max(0, hundredths), hundredthsMax);
  const tests = grade.testsByHand?.hundredths ?? within(testScore ?? 0);
  const hasPoints = grade.levels === null;
  const isOnTop = grade.addsToTests || (hasPoints && testScore !== undefined);
  const deducted = sumOf(grade.deductions?.applied ?? []);
  const part = (total: number, kind: Readonly<Record<"isFinal" | "isOwn", boolean>>) => {
    const replacesTests = kind.isFinal || !isOnTop;
    return { start: replacesTests ? total : total - tests, replacesTests, isOwn: kind.isOwn };
  };

  // If the grader didn't change the points, they keep their meaning: final (they replace the tests' score) or added on top of that score.
  // The total is clamped between 0 and the maximum, so the grader's added part can't always be recovered from it.
  const wasOnTop = (stored: StoredPart) => isOnTop && !stored.replaces_tests;
  // Under a rubric that adds to the tests, only points that couldn't be on top of them stay final.
  const wasFinal = (stored: StoredPart) =>
    stored.replaces_tests &&
    stored.attempt === attempt &&
    (hasPoints || (grade.addsToTests && startOf(stored) > stored.hundredths_max));
  const sumWith = (stored: StoredPart) => tests + startOf(stored);
  if (own !== undefined && ownPart !== undefined) {
    const total = own + deducted;
    const givesOwn = (each: DeductedPoints) => afterDeductions(within(sumWith(ownPart)), each) === own;
    if (wasFinal(ownPart) && Math.max(0, ownPart.hundredths) === own)
      return part(total, { isFinal: true, isOwn: true });
    if (wasOnTop(ownPart) && givesOwn(ownPart) && (own === 0 || total <= hundredthsMax))
      return part(givesOwn(grade) ? sumWith(ownPart) : total, { isFinal: false, isOwn: true });
  }

  const groupTotal = startOf(grade) + (grade.addsToTests ? tests : 0);
  const isLikeGroup = own === undefined || own === afterDeductions(groupTotal, grade);
  const total = isLikeGroup ? groupTotal : own + deducted;
  // A group member's own points are final, whatever the tests score, if they are 0 or exceed the maximum once deductions are added back.
  const isOwnFinal =
    own === 0
      ? !isLikeGroup || grade.addsToTests || testScore !== undefined
      : own !== undefined && (total > hundredthsMax || total < 0);
  if (isOwnFinal || !isLikeGroup) return part(total, { isFinal: isOwnFinal, isOwn: true });

  if (groupPart !== undefined && hasPoints) {
    if (wasFinal(groupPart) && startOf(groupPart) === total)
      return part(total, { isFinal: true, isOwn: false });
    if (wasOnTop(groupPart) && within(sumWith(groupPart)) === total)
      return part(sumWith(groupPart), { isFinal: false, isOwn: false });
  }
  // A 0 in spite of passed tests is final too.
  return part(total, { isFinal: total === 0 && tests > 0, isOwn: false });
}
