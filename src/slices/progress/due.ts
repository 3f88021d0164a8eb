/** When something is due, in days of the reader's time zone. */

import { hasPassed, startOfToday, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { zonedAt } from "#base/time-zone.ts";
import type { DueBucket } from "./schema.ts";

export interface DueFacts {
  readonly dueAt: number | null;
  readonly untilAt: number | null;
  readonly isDone: boolean;
}

/** How long missing work is shown: for this time if it is closed, longer if it can still be submitted. */
const closedShownMs = 14 * dayMs;
const overdueShownMs = 60 * dayMs;
const laterDaysMax = 28;

/**
 * The list on the home page for something at `now`, in days of the reader's time zone, or null. Finished work stays,
 * crossed out, until its day is over.
 */
export function bucketOf(
  { dueAt, untilAt, isDone }: DueFacts,
  { now, timeZone }: { readonly now: Time; readonly timeZone: string },
): DueBucket | null {
  const isClosed = untilAt !== null && hasPassed(untilAt, now);
  if (dueAt === null) return isDone || isClosed ? null : "undated";
  if (!isDone && hasPassed(dueAt, now))
    return hasPassed(dueAt + (isClosed ? closedShownMs : overdueShownMs), now) ? null : "overdue";
  const today = startOfToday(now, timeZone);
  if (dueAt < today) return null;
  const days = daysBetween(today, dueAt, timeZone);
  if (days === 0) return "today";
  if (days < 7) return "week";
  return days <= laterDaysMax && !isDone ? "later" : null;
}

/** The number of midnights between two instants in this time zone. Days of 23 and 25 hours are days too. */
export function daysBetween(from: number, to: number, timeZone: string): number {
  const dayOf = (at: number) => {
    const { offsetNanoseconds } = zonedAt(at, timeZone);
    return Math.floor((at + offsetNanoseconds / 1e6) / dayMs);
  };
  return dayOf(to) - dayOf(from);
}
