/** A category whose grades are weighted by their rank, such as the best exam 25, the middle one 20 and the worst 10. */

import type { Droppable } from "./best-drops.ts";

export interface Ranking {
  readonly dropped: readonly string[];
  /** The category's result, where 1 is full points. */
  readonly result: number;
  /** Each grade's part of that result, by column. They add up to 1. */
  readonly shares: ReadonlyMap<string, number>;
}

/**
 * Ranks grades by their percentage. `weights` begin with that of the best, which is above 0, and the last is also for all
 * further grades. Null if there is only extra credit, which has no rank.
 */
export function ranking({ grades, dropMax }: Droppable, weights: readonly number[]): Ranking | null {
  const ranked = grades
    .filter(({ hundredthsMax }) => hundredthsMax > 0)
    .sort(
      (one, other) =>
        other.hundredths * one.hundredthsMax - one.hundredths * other.hundredthsMax ||
        (one.columnId < other.columnId ? -1 : 1),
    );
  if (ranked.length === 0) return null;
  const kept = ranked
    .slice(0, Math.max(1, ranked.length - dropMax))
    .map((grade, rank) => ({ ...grade, weight: weights[rank] ?? weights.at(-1) ?? 0 }));
  const allWeights = sumOf(kept, ({ weight }) => weight);
  const earned = sumOf(
    kept,
    ({ weight, hundredths, hundredthsMax }) => (weight * hundredths) / hundredthsMax,
  );
  const extra = sumOf(grades, ({ hundredths, hundredthsMax }) => (hundredthsMax === 0 ? hundredths : 0));
  return {
    dropped: ranked.slice(kept.length).map(({ columnId }) => columnId),
    // Dropped grades are included, or a better grade could make extra credit worth less.
    result: earned / allWeights + extra / sumOf(ranked, ({ hundredthsMax }) => hundredthsMax),
    shares: new Map(kept.map(({ columnId, weight }) => [columnId, weight / allWeights])),
  };
}

const sumOf = <Item>(items: readonly Item[], value: (item: Item) => number) =>
  items.reduce((sum, item) => sum + value(item), 0);
