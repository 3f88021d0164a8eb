/** Which fields are times. The API uses milliseconds UTC, and people get a readable text. */

/** Fields with a time whose names don't show it. */
const others = ["from", "to", "now", "availableFrom", "sealsFrom"];

function isInstant(field: string): boolean {
  return /(^at|At|^since|Since|^until|Until)$/.test(field) || others.includes(field);
}

/** Smaller numbers (before 1973) aren't times: `from` can also be a count. */
const earliestMs = 100_000_000_000;

/** `2026-12-01 12:00:00 UTC`, or null if the field isn't a time. */
export function instantText(field: string, value: number): string | null {
  const isMoment = /At$/.test(field) || (isInstant(field) && value >= earliestMs);
  // Numbers outside the calendar are shown as they are.
  if (!isMoment || Number.isNaN(new Date(value).getTime())) return null;
  return new Date(value)
    .toISOString()
    .replace("T", " ")
    .replace(/\.\d+Z$/, " UTC");
}
