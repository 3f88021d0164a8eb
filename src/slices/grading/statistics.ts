/**
 * The statistics of grades, for every kind of work. Kinds pass the work that `loadClass` counts, so students who have left aren't in them.
 *
 * The measures are those of classical test theory (Crocker and Algina, "Introduction to Classical and Modern Test Theory", 1986).
 * Each is null if there are too few students, or no differences between them.
 */
import { sampleCorrelation, sampleStandardDeviation, sampleVariance, sum } from "simple-statistics";
import { fromHundredths } from "#shared/grade-totals/points.ts";
import { averagesOf, binsOf } from "#shared/grade-totals/statistics.ts";

/** With fewer students, correlations are mostly chance. */
export const studentsMin = 10;
/** With fewer students than this, correlations are only a hint. */
export const studentsEnough = 30;

const varies = (values: number[]) => values.length >= studentsMin && sampleVariance(values) > 1e-12;

/** The center and spread of grades in points, and how many are in each tenth of the maximum. The deviation is that of a sample. */
export function summaryOfGrades(hundredths: readonly number[], hundredthsMax: number) {
  const sorted = hundredths.toSorted((one, other) => one - other);
  const averages = averagesOf(sorted);
  return {
    mean: averages && fromHundredths(averages.mean),
    median: averages && fromHundredths(averages.median),
    deviation: sorted.length < 2 ? null : fromHundredths(sampleStandardDeviation(sorted)),
    distribution: binsOf(sorted, hundredthsMax || 1).map(({ count }) => count),
  };
}

/**
 * The correlation between a question and the rest of the work, with the upper end of its 90% confidence interval (Fisher,
 * 1921). The question is left out of the total, or it would correlate with itself.
 */
export function discriminationOf(
  answers: readonly { readonly share: number; readonly rest: number | null }[],
) {
  const shares = answers.flatMap(({ share, rest }) => (rest === null ? [] : share));
  const rests = answers.flatMap(({ rest }) => rest ?? []);
  if (!varies(shares) || !varies(rests)) return null;
  const value = Math.max(-1, Math.min(1, sampleCorrelation(shares, rests)));
  return { value, atMost: Math.tanh(Math.atanh(value) + 1.645 / Math.sqrt(shares.length - 3)) };
}

/** Cronbach's alpha (1951) of each student's points by place in the quiz. Only uses places that everyone has. */
export function reliabilityOf(students: readonly ReadonlyMap<string, number>[]): number | null {
  const places = [...(students[0]?.keys() ?? [])].filter((place) =>
    students.every((points) => points.has(place)),
  );
  const totals = students.map((points) => sum(places.map((place) => points.get(place) ?? 0)));
  if (places.length < 2 || !varies(totals)) return null;
  const variances = places.map((place) => sampleVariance(students.map((points) => points.get(place) ?? 0)));
  return (places.length / (places.length - 1)) * (1 - sum(variances) / sampleVariance(totals));
}
