/** Whether the inputs of a model still look like those that it was trained on. */
import { z } from "zod";
import { binIndex, quantileEdges } from "./scores.ts";

/** A histogram with the deciles of the reference values as its edges. */
export const Distribution = z.object({
  edges: z.array(z.number()),
  /** One more than edges. They add up to 1. */
  shares: z.array(z.number()),
});
export type Distribution = z.output<typeof Distribution>;

export function distribution(values: ArrayLike<number>): Distribution {
  const edges = quantileEdges(values, 10);
  return { edges, shares: sharesIn(edges, values) };
}

function sharesIn(edges: readonly number[], values: ArrayLike<number>): number[] {
  const counts = new Array<number>(edges.length + 1).fill(0);
  for (let at = 0; at < values.length; at++) {
    const bin = binIndex(edges, values[at] ?? 0);
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return counts.map((count) => count / Math.max(1, values.length));
}

/** Keeps the logarithm finite for an empty group. */
const shareMin = 0.001;

/**
 * The population stability index (PSI). Below 0.1 is usually read as stable, and above 0.25 as a real shift (Siddiqi,
 * "Credit Risk Scorecards", 2006).
 */
export function populationStability(reference: Distribution, values: ArrayLike<number>): number {
  return sharesIn(reference.edges, values).reduce((sum, share, bin) => {
    const actual = Math.max(shareMin, share);
    const expected = Math.max(shareMin, reference.shares[bin] ?? 0);
    return sum + (actual - expected) * Math.log(actual / expected);
  }, 0);
}
