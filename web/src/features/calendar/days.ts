/**
 * The days in a calendar view, in the reader's time zone. Pure functions. Because of clock changes, a day isn't always
 * 24 hours long.
 */
import { Temporal } from "../../shared/dates/temporal.ts";

type PlainDate = InstanceType<typeof Temporal.PlainDate>;

export const views = ["month", "week", "agenda"] as const;
export type View = (typeof views)[number];

export function isView(given: unknown): given is View {
  return views.some((view) => view === given);
}

export interface Day {
  /** `2026-11-21`. */
  readonly key: string;
  readonly from: number;
  /** The first instant of the next day. */
  readonly to: number;
  /** Minutes that the clocks go forward on this day; negative if they go back. */
  readonly clockChange: number;
  /** False for days of other months, which fill the first and last week. */
  readonly isOfMonth: boolean;
}

/** The day at an instant, in `timeZone`. */
export function dayAt(at: number, timeZone: string): string {
  return Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone).toPlainDate().toString();
}

/** The day from the address, or today. */
export function dayOfAddress(given: string | undefined, now: number, timeZone: string): string {
  if (given === undefined || !/^\d{4}-\d\d-\d\d$/.test(given)) return dayAt(now, timeZone);
  try {
    return Temporal.PlainDate.from(given, { overflow: "reject" }).toString();
  } catch {
    return dayAt(now, timeZone);
  }
}

export interface Shown {
  readonly view: View;
  /** Any day in the view. */
  readonly day: string;
  readonly timeZone: string;
  /** 1 for Monday. */
  readonly firstWeekday: number;
}

/** The days of a week or month. The month grid is filled up to whole weeks. */
export function daysShown({ view, day, timeZone, firstWeekday }: Shown): readonly Day[] {
  const date = Temporal.PlainDate.from(day);
  const ofMonth = (each: PlainDate) => each.month === date.month && each.year === date.year;
  const back = (each: PlainDate) => (each.dayOfWeek - firstWeekday + 7) % 7;
  const firstOfMonth = date.with({ day: 1 });
  if (view === "agenda") return days(firstOfMonth, date.daysInMonth, timeZone, ofMonth);
  if (view === "week") return days(date.subtract({ days: back(date) }), 7, timeZone, () => true);
  const lead = back(firstOfMonth);
  const weeks = Math.ceil((lead + date.daysInMonth) / 7);
  return days(firstOfMonth.subtract({ days: lead }), weeks * 7, timeZone, ofMonth);
}

function days(
  first: PlainDate,
  count: number,
  timeZone: string,
  isOfMonth: (date: PlainDate) => boolean,
): Day[] {
  return Array.from({ length: count }, (_, at): Day => {
    const date = first.add({ days: at });
    const start = date.toZonedDateTime(timeZone);
    const end = date.add({ days: 1 }).toZonedDateTime(timeZone);
    return {
      key: date.toString(),
      from: start.epochMilliseconds,
      to: end.epochMilliseconds,
      clockChange: 24 * 60 - (end.epochMilliseconds - start.epochMilliseconds) / 60_000,
      isOfMonth: isOfMonth(date),
    };
  });
}

/** The day to show after moving forward or back: if possible, the same day of the next month. */
export function dayAfter(view: View, day: string, by: 1 | -1): string {
  const date = Temporal.PlainDate.from(day);
  return date.add(view === "week" ? { weeks: by } : { months: by }).toString();
}

export function daysLater(day: string, count: number): string {
  return Temporal.PlainDate.from(day).add({ days: count }).toString();
}

interface Timed {
  readonly startsAt: number;
  readonly endsAt: number | null;
}

/** Groups items by day. Items that last several days appear in each of them. */
export function itemsByDay<Item extends Timed>(
  items: readonly Item[],
  shown: readonly Day[],
): ReadonlyMap<string, readonly Item[]> {
  return new Map(
    shown.map(({ key, from, to }) => [
      key,
      items.filter(({ startsAt, endsAt }) => {
        // An item that ends at midnight isn't part of the next day.
        const lastsInto = endsAt !== null && endsAt > from;
        return startsAt < to && (startsAt >= from || lastsInto);
      }),
    ]),
  );
}
