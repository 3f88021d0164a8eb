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

export type Scale = (hundredths: number) => number;

/** Converts points to a new maximum. Null if there is nothing to scale. Extra credit has no maximum. */
export function scaleBetween(earlierMax: number, hundredthsMax: number): Scale | null {
  if (earlierMax === hundredthsMax || earlierMax === 0 || hundredthsMax === 0) return null;
  return (hundredths) => Math.round((hundredths * hundredthsMax) / earlierMax);
}
