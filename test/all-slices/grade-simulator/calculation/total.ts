import { rounded, sum } from "./points.ts";
import type { Category, Student, Term } from "./record.ts";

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
    if (isWeighted && category?.rankWeights.length && regular.length > 0) {
      const earned =
        rankedShareOf(regular, keptMin, category) +
        sum(extraCredit.map((grade) => grade.earned)) / sum(regular.map((grade) => grade.possible));
      choices = choices.map((others) => [...others, { earned, possible: 1, category }]);
      continue;
    }
    const subsets = subsetsOf(regular).filter((kept) => kept.length >= keptMin);
    choices = choices.flatMap((others) => subsets.map((kept) => [...others, ...kept, ...extraCredit]));
  }
  const shares = choices.map(isWeighted ? weightedShareOf : shareOf).filter((share) => share !== null);
  return shares.length === 0 ? null : rounded(100 * Math.max(...shares));
}

/** "With fewer grades than weights, the first weights are used. With more, the last weight repeats." */
function rankedShareOf(grades: readonly Counted[], keptCount: number, { rankWeights }: Category): number {
  const shares = grades.map(({ earned, possible }) => earned / possible).sort((a, b) => b - a);
  const weights = shares.slice(0, keptCount).map((_, rank) => rankWeights[rank] ?? rankWeights.at(-1) ?? 0);
  return sum(weights.map((weight, rank) => weight * (shares[rank] ?? 0))) / sum(weights);
}

/** "The deduction is the last step. It comes off the rounded total, down to 0." */
export function lessAbsences(percent: number, { scheme, works }: Term, student: Student): number {
  if (!scheme.absences) return percent;
  const { allowed, deductionEach, deductionMax } = scheme.absences;
  const classes = works.flatMap(({ attendance }) => attendance?.classes ?? []);
  const extra = Math.max(0, classes.filter((marks) => marks.get(student) === "absent").length - allowed);
  return Math.max(0, rounded(percent - Math.min(extra * deductionEach, deductionMax ?? 100)));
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
