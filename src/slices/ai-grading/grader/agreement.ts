/** How well proposals agree with the grades that people gave. */

/** A figure is null if it's undefined: without pairs, or if the grades don't vary. */
export interface Agreement {
  readonly count: number;
  /** Quadratic weighted kappa (Cohen, 1968), weighted by points: 1 is full agreement, 0 is chance. */
  readonly kappa: number | null;
  readonly pearson: number | null;
  /** The share with the same points. */
  readonly exact: number | null;
  /** In points. Above 0, proposals are more generous than people. */
  readonly meanDifference: number | null;
  /** The mean absolute difference, in points. */
  readonly error: number | null;
}

const tiny = 1e-9;
/** The usual bar for automated scoring (Williamson, Xi and Breyer, 2012). */
const kappaMin = 0.7;
/** Fewer pairs reach that bar by luck too often. */
const pairsMin = 6;
/** Kappa is also high if every proposal is off toward the middle. So most must match, or be off by this share of the maximum. */
const errorShareMax = 0.1;

/**
 * Whether grades may be proposed after a trial on `tried` answers. It's `unclear` if too few of them got a proposal,
 * or if all grades were the same.
 */
export function trialVerdict(
  {
    kappa,
    count,
    tried,
    exact,
    error,
  }: Pick<Agreement, "kappa" | "count" | "exact" | "error"> & { readonly tried: number },
  pointsMax: number,
): "passed" | "failed" | "unclear" {
  if (kappa === null || count < Math.max(pairsMin, tried / 2)) return "unclear";
  const isClose = (exact ?? 0) >= 0.5 || (error ?? Infinity) <= errorShareMax * pointsMax;
  return kappa >= kappaMin && isClose ? "passed" : "failed";
}

/** For whole grades, or for one criterion. */
export function agreementOf(
  pairs: readonly { readonly given: number; readonly proposed: number }[],
): Agreement {
  const count = pairs.length;
  if (count === 0)
    return { count, kappa: null, pearson: null, exact: null, meanDifference: null, error: null };
  const mean = (of: (pair: (typeof pairs)[number]) => number) =>
    pairs.reduce((sum, pair) => sum + of(pair), 0) / count;
  const givenMean = mean(({ given }) => given);
  const proposedMean = mean(({ proposed }) => proposed);
  const givenVariance = mean(({ given }) => (given - givenMean) ** 2);
  const proposedVariance = mean(({ proposed }) => (proposed - proposedMean) ** 2);
  const covariance = mean(({ given, proposed }) => (given - givenMean) * (proposed - proposedMean));
  // The mean squared difference if grades were paired at random. With it, kappa needs no table of categories.
  const byChance = givenVariance + proposedVariance + (proposedMean - givenMean) ** 2;
  return {
    count,
    kappa: byChance < tiny ? null : (2 * covariance) / byChance,
    pearson:
      Math.min(givenVariance, proposedVariance) < tiny
        ? null
        : covariance / Math.sqrt(givenVariance * proposedVariance),
    exact: mean(({ given, proposed }) => Number(Math.abs(given - proposed) < tiny)),
    meanDifference: proposedMean - givenMean,
    error: mean(({ given, proposed }) => Math.abs(given - proposed)),
  };
}
