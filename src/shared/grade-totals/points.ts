/** Converts between points as people write them and whole hundredths, in which we store and compare them. */

/** Points with up to two decimals, in hundredths. Exact, even for 0.29, which floating point can't represent. */
export function toHundredths(points: number): number {
  return Math.round(points * 100);
}

export function fromHundredths(hundredths: number): number {
  return hundredths / 100;
}

/** Whether a number has at most two decimals. */
export function hasTwoDecimals(points: number): boolean {
  return toHundredths(points) / 100 === points;
}
