/**
 * Where a test would take too long, `npm test` tries a fixed sample of its cases. `npm run prove -- thorough` sets
 * `THOROUGH=1` and tries them all.
 */
export const isThorough = process.env.THOROUGH === "1";
