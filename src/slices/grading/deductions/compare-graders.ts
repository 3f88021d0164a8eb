/** Whether a grader gives fewer or more points than the others. Chance alone should rarely name anyone. */
import { mean, sampleVariance } from "simple-statistics";

/** With fewer grades on either side, the spread is a guess. */
const gradesMin = 8;
/** Welch's t. It's stricter than the usual 2, because every grader of a team is tested. */
const standardErrorsMin = 3;
/** A smaller share of the maximum doesn't matter, however certain it is. */
const differenceMin = 0.03;

/** One grade, as a share of the maximum. */
export interface GivenShare {
  readonly graderId: string;
  readonly share: number;
}

export interface GraderComparison {
  readonly graderId: string;
  readonly grades: number;
  readonly mean: number;
  /** From the mean of everyone else's grades. Null if no one else has graded. */
  readonly difference: number | null;
  readonly verdict: "harsher" | "milder" | "similar" | "too_few";
}

const squaredErrorOf = (shares: number[]) => sampleVariance(shares) / shares.length;

function verdictOf(own: number[], others: number[]): GraderComparison["verdict"] {
  if (Math.min(own.length, others.length) < gradesMin) return "too_few";
  const difference = mean(own) - mean(others);
  const error = Math.sqrt(squaredErrorOf(own) + squaredErrorOf(others));
  if (Math.abs(difference) < Math.max(differenceMin, standardErrorsMin * error)) return "similar";
  return difference < 0 ? "harsher" : "milder";
}

/** Compares each grader with all others together. The lowest mean comes first. */
export function compareGraders(given: readonly GivenShare[]): GraderComparison[] {
  return [...Map.groupBy(given, ({ graderId }) => graderId)]
    .map(([graderId, grades]) => {
      const own = grades.map(({ share }) => share);
      const others = given.flatMap((each) => (each.graderId === graderId ? [] : each.share));
      return {
        graderId,
        grades: own.length,
        mean: mean(own),
        difference: others.length === 0 ? null : mean(own) - mean(others),
        verdict: verdictOf(own, others),
      };
    })
    .sort((one, other) => one.mean - other.mean || (one.graderId < other.graderId ? -1 : 1));
}
