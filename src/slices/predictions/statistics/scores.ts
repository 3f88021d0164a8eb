/** How good forecasts of a yes-or-no outcome are. Forecasts are probabilities, and outcomes 0 or 1, in the same order. */

type Numbers = ArrayLike<number>;

/**
 * The area under the ROC curve: how often a case with outcome 1 gets a higher forecast than one with 0. Ties count half
 * (Mann and Whitney, 1947). Null unless both outcomes occur.
 */
export function auc(forecasts: Numbers, outcomes: Numbers): number | null {
  const positives = sortedForecasts(forecasts, outcomes, 1);
  const negatives = sortedForecasts(forecasts, outcomes, 0);
  if (positives.length === 0 || negatives.length === 0) return null;
  let below = 0;
  let atMost = 0;
  let wins = 0;
  for (const forecast of positives) {
    while ((negatives[below] ?? Infinity) < forecast) below++;
    while ((negatives[atMost] ?? Infinity) <= forecast) atMost++;
    wins += (below + atMost) / 2;
  }
  return wins / positives.length / negatives.length;
}

function sortedForecasts(forecasts: Numbers, outcomes: Numbers, outcome: number): Float64Array {
  const picked = new Float64Array(forecasts.length);
  let count = 0;
  for (let at = 0; at < forecasts.length; at++) {
    if (outcomes[at] === outcome) picked[count++] = forecasts[at] ?? 0;
  }
  return picked.subarray(0, count).sort();
}

/** The mean negative log-likelihood. Lower is better, and it punishes both a wrong order and a wrong level. */
export function logLoss(forecasts: Numbers, outcomes: Numbers): number {
  let sum = 0;
  for (let at = 0; at < forecasts.length; at++) {
    const forecast = forecasts[at] ?? 0;
    sum -= Math.log(Math.max(1e-9, outcomes[at] === 1 ? forecast : 1 - forecast));
  }
  return sum / Math.max(1, forecasts.length);
}

export interface Calibration {
  /** The mean gap between forecast and outcome (expected calibration error), from 0 to 1. */
  readonly error: number;
  /** From the lowest forecasts to the highest, each with its mean forecast and mean outcome. */
  readonly bins: { forecast: number; observed: number; count: number }[];
}

/** Compares forecasts with outcomes in ten groups of equal size. Equal forecasts stay in one group. */
export function calibration(forecasts: Numbers, outcomes: Numbers, binCount = 10): Calibration {
  const edges = quantileEdges(forecasts, binCount);
  const sums = Array.from({ length: edges.length + 1 }, () => ({ forecast: 0, observed: 0, count: 0 }));
  for (let at = 0; at < forecasts.length; at++) {
    const forecast = forecasts[at] ?? 0;
    const sum = sums[binIndex(edges, forecast)];
    if (sum === undefined) continue;
    sum.forecast += forecast;
    sum.observed += outcomes[at] ?? 0;
    sum.count++;
  }
  const gaps = sums.reduce((total, { forecast, observed }) => total + Math.abs(forecast - observed), 0);
  return {
    error: gaps / Math.max(1, forecasts.length),
    bins: sums
      .filter(({ count }) => count > 0)
      .map(({ forecast, observed, count }) => ({
        forecast: forecast / count,
        observed: observed / count,
        count,
      })),
  };
}

/** The distinct upper limits of all groups but the last, for groups of equal size. */
export function quantileEdges(values: Numbers, binCount: number): number[] {
  const sorted = Float64Array.from(values).sort();
  const edges = new Set<number>();
  for (let bin = 1; bin < binCount; bin++) {
    const edge = sorted[Math.ceil((sorted.length * bin) / binCount) - 1];
    if (edge !== undefined) edges.add(edge);
  }
  return [...edges];
}

/** The group of a value: the first whose upper limit it doesn't exceed. */
export function binIndex(edges: readonly number[], value: number): number {
  let bin = 0;
  while (value > (edges[bin] ?? Infinity)) bin++;
  return bin;
}
