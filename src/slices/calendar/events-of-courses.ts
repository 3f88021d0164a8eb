/** Reads the events of courses and checks their times. */
import { zonedAt } from "#base/time-zone.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { type CalendarEvent, eventDurationMsMax } from "./schema.ts";
import type { CalendarEventsTable } from "./tables.ts";

/** The row for the API. */
export function eventOf(row: CalendarEventsTable): CalendarEvent {
  return {
    eventId: row.id,
    courseId: row.course_id,
    title: row.title,
    place: row.place,
    note: row.note,
    startsAt: row.starts_at,
    endsAt: row.ends_at,
    removedAt: row.removed_at,
    version: row.version,
  };
}

export interface Times {
  readonly startsAt: number;
  readonly endsAt: number;
}

/** Refuses an end before the start, and events that are too long. */
export function requireTimes({ startsAt, endsAt }: Times): void {
  if (endsAt <= startsAt) throw invalidField("endsAt", "The end must be after the start.");
  if (endsAt - startsAt > eventDurationMsMax)
    throw invalidField("endsAt", "An event can last at most 14 days. Split it into several.");
}

/** The same local time in `timeZone` for several `weeks`, even if the clocks change. */
export function weekly(times: Times, weeks: number, timeZone: string): Times[] {
  const later = (at: number, count: number) => zonedAt(at, timeZone).add({ weeks: count }).epochMilliseconds;
  return Array.from({ length: weeks }, (_, week) => ({
    startsAt: later(times.startsAt, week),
    endsAt: later(times.endsAt, week),
  }));
}
