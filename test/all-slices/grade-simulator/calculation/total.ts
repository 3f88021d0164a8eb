import { rounded, sum } from "./points.ts";
import type { Category } from "./record.ts";

/** A grade that counts in the total, unless it's dropped. */
export interface Counted {
  readonly earned: number;
  readonly possible: number;
  readonly category: Category | null;
}

/** The total as a percentage. It tries every choice of dropped grades, also of fewer than are allowed, which is slow and plainly right. */
export function totalOf(grades: readonly Counted[], isWeighted: boolean): number | null {
  let choices: Counted[][] = [[]];
  for (const [category, own] of Map.groupBy(grades, (grade) => grade.category)) {
    const extraCredit = own.filter((grade) => grade.possible === 0);
    const regular = own.filter((grade) => grade.possible > 0);
    // "The only grade in a category is never dropped."
    const keptMin = Math.min(regular.length, Math.max(1, regular.length - (category?.drops ?? 0)));
    const subsets = subsetsOf(regular).filter((kept) => kept.length >= keptMin);
    choices = choices.flatMap((others) => subsets.map((kept) => [...others, ...kept, ...extraCredit]));
  }
  const shares = choices.map(isWeighted ? weightedShareOf : shareOf).filter((share) => share !== null);
  return shares.length === 0 ? null : rounded(100 * Math.max(...shares));
}

function subsetsOf<Item>(items: readonly Item[]): Item[][] {
  return [
    [],
    ...items.flatMap((item, index) => subsetsOf(items.slice(index + 1)).map((rest) => [item, ...rest])),
  ];
}

function shareOf(grades: readonly Counted[]): number | null {
  const possible = sum(grades.map((grade) => grade.possible));
  return possible === 0 ? null : sum(grades.map((grade) => grade.earned)) / possible;
}

/** A category without grades gives its weight to the others. */
function weightedShareOf(grades: readonly Counted[]): number | null {
  const categories = [...Map.groupBy(grades, (grade) => grade.category)].flatMap(([category, own]) => {
    const share = shareOf(own);
    return category && share !== null
      ? [{ earned: share * category.weight, possible: category.weight, category }]
      : [];
  });
  return shareOf(categories);
}
