/**
 * Calculates a student's total from their cells, so that every step can be explained. Points are whole hundredths and
 * percentages whole hundredths of a percent, so the same grades always give the same total.
 */

import { bestDrops, type Droppable } from "./best-drops.ts";
import { type Ranking, ranking } from "./ranks.ts";
import type { MissingPolicy, TotalMethod } from "./schema.ts";

export interface CategoryRule {
  readonly categoryId: string;
  /** Hundredths of a percent of the course. */
  readonly weight: number;
  /** How many cells to drop at most. We drop those that give the best total. */
  readonly dropLowest: number;
  /** From the best grade down. They only apply if categories are weighted. */
  readonly rankWeights?: readonly number[] | undefined;
}

/** One student's cell in one column. */
export interface Cell {
  readonly columnId: string;
  readonly categoryId: string | null;
  readonly hundredthsMax: number;
  /** Null if not graded yet. */
  readonly hundredths: number | null;
  readonly isExcused: boolean;
  /** It is past due, and there is nothing to grade. */
  readonly isMissing: boolean;
}

export interface Rules {
  readonly method: TotalMethod;
  readonly missing: MissingPolicy;
  readonly categories: readonly CategoryRule[];
}

/** Why a cell counts or doesn't. */
export type CellFate =
  | "counted"
  | "dropped"
  | "excused"
  | "ungraded"
  | "missing_ignored"
  | "missing_counted"
  | "weightless"
  | "extra_alone";

export interface CategoryTotal {
  readonly categoryId: string | null;
  /** The sum of its cells that count. */
  readonly hundredths: number;
  readonly hundredthsMax: number;
  /** Null while nothing in it counts. */
  readonly percent: number | null;
  /** Its share of the total, out of 10,000. Weights are spread over the categories in which something counts. */
  readonly share: number;
}

export interface Total {
  /** Hundredths of a percent; null while nothing counts. */
  readonly percent: number | null;
  readonly categories: readonly CategoryTotal[];
  readonly fates: ReadonlyMap<string, CellFate>;
  /** For grades that are weighted by rank: their share of their category, out of 10,000. */
  readonly rankShares: ReadonlyMap<string, number>;
}

const whole = 10_000;

/** The total of one student. */
export function totalOf(rules: Rules, cells: readonly Cell[]): Total {
  const known = new Map(rules.categories.map((category) => [category.categoryId, category]));
  const groups = Map.groupBy(cells, ({ categoryId }) =>
    categoryId !== null && known.has(categoryId) ? categoryId : null,
  );
  const fates = new Map<string, CellFate>();
  const categories = [...rules.categories, null].flatMap((category) => {
    const group = groups.get(category?.categoryId ?? null);
    return group === undefined ? [] : [countingOf(rules, category, group, fates)];
  });
  // If points are simply added up, the best grades to drop in one category depend on all others. With weights, each category is on its
  // own.
  const together = rules.method === "weighted" ? categories.map((category) => [category]) : [categories];
  const dropped = new Set(together.flatMap((each) => each[0]?.ranking?.dropped ?? [...bestDrops(each)]));
  for (const columnId of dropped) fates.set(columnId, "dropped");
  const sums = categories.map((category) => sumOf(category, dropped));
  const weighed = rules.method === "weighted" ? byWeight(sums, known, fates) : byPoints(sums);
  const rankShares = categories.flatMap(({ ranking }) =>
    [...(ranking?.shares ?? [])].map(([columnId, share]) => [columnId, Math.round(whole * share)] as const),
  );
  return { ...weighed, fates, rankShares: new Map(rankShares) };
}

interface Counting extends Droppable {
  readonly categoryId: string | null;
  /** Null unless its grades are weighted by rank. */
  readonly ranking: Ranking | null;
}

/** What counts in one category before anything is dropped, and why its other cells don't. */
function countingOf(
  { method, missing }: Rules,
  category: CategoryRule | null,
  cells: readonly Cell[],
  fates: Map<string, CellFate>,
): Counting {
  const grades = cells.flatMap((cell) => {
    const fate = fateOf(cell, missing);
    fates.set(cell.columnId, fate);
    const { columnId, hundredths, hundredthsMax } = cell;
    return fate === "counted" || fate === "missing_counted"
      ? [{ columnId, hundredths: hundredths ?? 0, hundredthsMax }]
      : [];
  });
  const droppable = { grades, dropMax: category?.dropLowest ?? 0 };
  const weights = method === "weighted" ? (category?.rankWeights ?? []) : [];
  return {
    ...droppable,
    categoryId: category?.categoryId ?? null,
    ranking: weights.length === 0 ? null : ranking(droppable, weights),
  };
}

interface Sum {
  readonly categoryId: string | null;
  readonly hundredths: number;
  readonly hundredthsMax: number;
  readonly counted: readonly string[];
  readonly ranking: Ranking | null;
}

/** Adds up what counts in one category. */
function sumOf({ categoryId, grades, ranking }: Counting, dropped: ReadonlySet<string>): Sum {
  const kept = grades.filter(({ columnId }) => !dropped.has(columnId));
  return {
    categoryId,
    hundredths: kept.reduce((sum, { hundredths }) => sum + hundredths, 0),
    hundredthsMax: kept.reduce((sum, { hundredthsMax }) => sum + hundredthsMax, 0),
    ranking,
    counted: kept.map(({ columnId }) => columnId),
  };
}

function fateOf({ isExcused, hundredths, isMissing }: Cell, missing: MissingPolicy): CellFate {
  if (isExcused) return "excused";
  if (hundredths !== null) return "counted";
  if (!isMissing) return "ungraded";
  return missing === "zero" ? "missing_counted" : "missing_ignored";
}

function byPoints(sums: readonly Sum[]): Pick<Total, "percent" | "categories"> {
  const hundredths = sums.reduce((all, sum) => all + sum.hundredths, 0);
  const hundredthsMax = sums.reduce((all, sum) => all + sum.hundredthsMax, 0);
  return {
    percent: percentOf(hundredths, hundredthsMax),
    categories: sums.map((sum) => ({
      categoryId: sum.categoryId,
      hundredths: sum.hundredths,
      hundredthsMax: sum.hundredthsMax,
      percent: percentOf(sum.hundredths, sum.hundredthsMax),
      share: hundredthsMax === 0 ? 0 : Math.round((whole * sum.hundredthsMax) / hundredthsMax),
    })),
  };
}

function byWeight(
  sums: readonly Sum[],
  known: ReadonlyMap<string, CategoryRule>,
  fates: Map<string, CellFate>,
): Pick<Total, "percent" | "categories"> {
  const weightOf = ({ categoryId, hundredthsMax }: Sum) =>
    categoryId === null || hundredthsMax === 0 ? 0 : (known.get(categoryId)?.weight ?? 0);
  const weights = sums.reduce((all, sum) => all + weightOf(sum), 0);
  for (const sum of sums) {
    const isWeightless = sum.categoryId === null || known.get(sum.categoryId)?.weight === 0;
    // Extra credit adds to the other grades of its category. Alone, it has nothing to be a share of.
    if (!isWeightless && sum.hundredthsMax > 0) continue;
    for (const columnId of sum.counted) fates.set(columnId, isWeightless ? "weightless" : "extra_alone");
  }
  const percents = sums.map((sum) => ({ sum, weight: weightOf(sum) }));
  // Rounded only at the end, so that three thirds make a whole.
  const total = percents.reduce(
    (all, { sum, weight }) => (weight === 0 ? all : all + partOf(weight, sum)),
    0,
  );
  return {
    percent: weights === 0 ? null : Math.round((whole * total) / weights),
    categories: percents.map(({ sum, weight }) => ({
      categoryId: sum.categoryId,
      hundredths: sum.hundredths,
      hundredthsMax: sum.hundredthsMax,
      percent: sum.hundredthsMax === 0 ? null : Math.round(partOf(whole, sum)),
      share: weights === 0 ? 0 : Math.round((whole * weight) / weights),
    })),
  };
}

/** What a category earns of `amount`. The tiny addend keeps an exact half from rounding down. */
function partOf(amount: number, { hundredths, hundredthsMax, ranking }: Sum): number {
  return ranking === null ? (amount * hundredths) / hundredthsMax : amount * (ranking.result + 1e-13);
}

/** Hundredths of a percent, rounded half up. Null if there is nothing to divide by. */
function percentOf(hundredths: number, hundredthsMax: number): number | null {
  return hundredthsMax === 0 ? null : Math.round((whole * hundredths) / hundredthsMax);
}

/** A letter and its minimum percentage, in hundredths. */
export interface LetterRule {
  readonly letter: string;
  readonly from: number;
}

/** The letter for a percentage, or null if the course has none. */
export function letterOf(percent: number | null, letters: readonly LetterRule[]): string | null {
  if (percent === null) return null;
  const earned = letters.filter(({ from }) => percent >= from);
  return (
    earned.reduce<LetterRule | null>(
      (best, rule) => (best === null || rule.from > best.from ? rule : best),
      null,
    )?.letter ?? null
  );
}
