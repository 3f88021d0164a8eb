/** Compares the numbers in a program's output. The server scores by it, and the browser marks the lines that differ. */

/** The source of a regular expression for a number. */
export const number = String.raw`-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?`;
export const wholeNumber = new RegExp(`^${number}$`);
const aroundNumbers = new RegExp(`(${number})`);

/** Long whole numbers are compared as texts, because a double can't hold them. */
function isClose(expected: string, actual: string, tolerance: number): boolean {
  if (expected === actual) return true;
  if (![expected, actual].every((each) => wholeNumber.test(each))) return false;
  if (tolerance === 0 && [expected, actual].every((each) => /^-?\d{16,}$/.test(each))) return false;
  const distance = Math.abs(Number(expected) - Number(actual));
  const rounding = /[.eE]/.test(expected + actual) ? 1e-14 * Math.abs(Number(expected)) : 0;
  return Number.isFinite(distance) && distance <= tolerance + rounding;
}

/** Whether two lists have the same texts, apart from numbers within the tolerance. */
export const areAllClose = (expected: readonly string[], actual: readonly string[], tolerance: number) =>
  expected.length === actual.length &&
  expected.every((each, at) => isClose(each, actual[at] ?? "", tolerance));

/** Without a tolerance, numbers must also be written alike. */
export const isSameLine = (expected: string, actual: string, tolerance: number) =>
  expected === actual ||
  (tolerance > 0 && areAllClose(expected.split(aroundNumbers), actual.split(aroundNumbers), tolerance));
