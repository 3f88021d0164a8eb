/** Lengths of time in milliseconds. */

export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
/** Always 24 hours. A day on the calendar can have 23 or 25, so use the time zone for those. */
export const dayMs = 24 * hourMs;
