/**
 * Decides when to email a notification, from the person's settings and the current time. Times of day are local, also
 * on days when the clocks change.
 */
import { zonedAt, zoneIdOf } from "#base/time-zone.ts";
import type { MailMode } from "./schema.ts";

/** Someone's email settings. Minutes count from midnight, local time. */
export interface MailPreferences {
  readonly timeZone: string;
  readonly digestMinute: number;
  /** Null if there are no quiet hours. If the end isn't after the start, it is on the next day. */
  readonly quiet: { readonly from: number; readonly to: number } | null;
}

/** The defaults. */
export const defaultPreferences = { digestMinute: 17 * 60, quiet: { from: 21 * 60, to: 7 * 60 } } as const;

/** When a notification created at `now` can be emailed. Milliseconds UTC, or null for never. */
export function mailTime(mode: MailMode, now: number, preferences: MailPreferences): number | null {
  switch (mode) {
    case "off":
      return null;
    case "at_once":
      return afterQuiet(now, preferences);
    case "digest":
      return nextDigest(now, preferences);
  }
}

/** `now`, or the end of the quiet hours if it is during them. */
export function afterQuiet(now: number, { quiet, timeZone }: MailPreferences): number {
  if (quiet === null || quiet.from === quiet.to) return now;
  const there = onWall(now, timeZone);
  const minute = there.hour * 60 + there.minute;
  const crossesMidnight = quiet.from > quiet.to;
  const isQuiet = crossesMidnight
    ? minute >= quiet.from || minute < quiet.to
    : minute >= quiet.from && minute < quiet.to;
  if (!isQuiet) return now;
  const endsTomorrow = crossesMidnight && minute >= quiet.from;
  return atMinute(there.toPlainDate().add({ days: endsTomorrow ? 1 : 0 }), quiet.to, timeZone);
}

/** The next digest after `now`. If you choose a time in your quiet hours, it is still sent then. */
export function nextDigest(now: number, { digestMinute, timeZone }: MailPreferences): number {
  const today = onWall(now, timeZone).toPlainDate();
  const at = atMinute(today, digestMinute, timeZone);
  return at > now ? at : atMinute(today.add({ days: 1 }), digestMinute, timeZone);
}

function onWall(now: number, timeZone: string): Temporal.ZonedDateTime {
  return zonedAt(now, timeZone);
}

/** If the clocks skip a time, the one after the gap counts. If it happens twice, the first one (RFC 5545, 3.3.5). */
function atMinute(day: Temporal.PlainDate, minute: number, timeZone: string): number {
  const plainTime = Temporal.PlainTime.from({ hour: Math.floor(minute / 60), minute: minute % 60 });
  return day.toZonedDateTime({ timeZone: zoneIdOf(timeZone), plainTime }).epochMilliseconds;
}
