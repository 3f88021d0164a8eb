/**
 * From the parts of each attempt to its points. This is the first step of docs/teach/calculation.md, and `work-grade.ts` has the
 * next. Points are whole hundredths.
 */

/** What a grader gave for one attempt. */
export interface GraderPoints {
  /** The grader's points before deductions. They can be negative if they are added to a test score. */
  readonly hundredths: number;
  /** The sum of the deductions. */
  readonly deducted: number;
  /** Whether it's the whole grade, whatever the tests say. */
  readonly replacesTests: boolean;
  /** The grader's replacement for this attempt's test score, if any. `hundredths` is then added to it. */
  readonly testHundredths?: number | undefined;
}

export interface AttemptParts<Grader extends GraderPoints> {
  readonly attempt: number;
  /** The score of its tests, or null. */
  readonly testHundredths: number | null;
  /** How much of that score is extra credit. The attempt can exceed the maximum by this much. */
  readonly extraHundredths?: number;
  readonly grader: Grader | null;
}

export interface AttemptPoints<Grader extends GraderPoints> extends AttemptParts<Grader> {
  /** The points that the deductions are taken from. */
  readonly startHundredths: number;
  /** After the deductions, and before any late deduction. */
  readonly hundredths: number;
  /** Whether `grader` is for this attempt. Otherwise it's null, or kept from an earlier one. */
  readonly isGradedByHand: boolean;
}

/**
 * The attempts that have points, given all of a student's attempts in order. A grader's points carry over to later attempts, on
 * top of their test scores. Attempts before the last hand-graded one only have points if they were graded by hand too. Otherwise
 * an empty attempt on time would get the points for work that came late.
 */
export function pointsOfAttempts<Grader extends GraderPoints>(
  attempts: readonly AttemptParts<Grader>[],
  hundredthsMax: number,
): AttemptPoints<Grader>[] {
  const lastByHand = attempts.findLast(({ grader }) => grader !== null);
  return attempts.flatMap(({ attempt, testHundredths: score, extraHundredths = 0, grader: own }) => {
    const within = (hundredths: number) => Math.min(Math.max(0, hundredths), hundredthsMax + extraHundredths);
    const grader = own ?? lastByHand?.grader ?? null;
    const isBehind = attempt < (lastByHand?.attempt ?? 0);
    if (own === null && (score === null || isBehind || grader?.replacesTests)) return [];
    const forTests = own?.testHundredths ?? score;
    const testHundredths = forTests === null || grader?.replacesTests ? null : within(forTests);
    const sum = (testHundredths ?? 0) + (grader?.hundredths ?? 0);
    const startHundredths = grader?.replacesTests ? sum : within(sum);
    const hundredths = Math.max(0, startHundredths - (grader?.deducted ?? 0));
    return { attempt, testHundredths, grader, startHundredths, hundredths, isGradedByHand: own !== null };
  });
}
