/** Averages and histograms of grades. The gradebook calculates them in the browser, and the grading slice for each kind of work. */

/** The mean and median of values that are sorted. Null if there are none. */
export function averagesOf(
  values: readonly number[],
): { readonly mean: number; readonly median: number } | null {
  if (values.length === 0) return null;
  const middle = (values.length - 1) / 2;
  return {
    mean: values.reduce((sum, value) => sum + value, 0) / values.length,
    median: ((values[Math.floor(middle)] ?? 0) + (values[Math.ceil(middle)] ?? 0)) / 2,
  };
}

const binCount = 10;

/** How many values are in each tenth of `max`. The last one includes `max` and anything above. */
export function binsOf(
  values: readonly number[],
  max: number,
): { readonly from: number; readonly count: number }[] {
  // The addend keeps a value that is exactly on a limit out of the lower bin.
  const binOf = (value: number) => Math.min(binCount - 1, Math.floor((binCount * value) / max + 1e-9));
  return Array.from({ length: binCount }, (_, at) => ({
    from: (at * max) / binCount,
    count: values.filter((value) => binOf(value) === at).length,
  }));
}
