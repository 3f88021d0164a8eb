/** Dates and times of calendar items, in the reader's time zone. */
import { dateTimeText } from "../../ui/elements.tsx";
import { locale, text } from "../../ui/text.ts";
import type { Day } from "./days.ts";
import { dayAt } from "./days.ts";
import type { Item } from "./event-dialog.tsx";

/** Names the time zone on days when the clocks change, because an hour can come twice. */
export function clockText(
  at: number,
  options: { readonly timeZone?: string; readonly isNamed?: boolean; readonly hasWeekday?: boolean } = {},
) {
  return new Intl.DateTimeFormat(locale, {
    ...(options.hasWeekday === true ? { weekday: "short" as const } : {}),
    hour: "numeric",
    minute: "2-digit",
    ...(options.timeZone === undefined ? {} : { timeZone: options.timeZone }),
    ...(options.isNamed === true ? { timeZoneName: "short" as const } : {}),
  }).format(at);
}

/** The time in a course's own time zone, listed under the reader's `day`. It has its weekday if it's another day there. */
export function courseClockText(at: number, day: Day, timeZone: string): string {
  const hasWeekday = dayAt(at, timeZone) !== day.key;
  const time = clockText(at, { timeZone, isNamed: day.clockChange !== 0, hasWeekday });
  return text("calendar.there", { time, zone: timeZone });
}

/** Whether an item covers the whole day. An end date without a time is that day's last millisecond, hence the `+ 1`. */
export const lastsAllDay = ({ startsAt, endsAt }: Item, day: Day) =>
  endsAt !== null && startsAt <= day.from && endsAt + 1 >= day.to;

/** `10:00`, `10:00–11:30`, `until 11:30` or `All day`. */
export function hoursText(item: Item, day: Day, timeZone: string): string {
  const { startsAt, endsAt } = item;
  const isNamed = day.clockChange !== 0;
  const clock = (at: number) => clockText(at, { isNamed });
  if (endsAt === null) return clock(startsAt);
  if (lastsAllDay(item, day)) return text("calendar.allDay");
  if (startsAt < day.from) return text("calendar.untilHour", { when: clock(endsAt) });
  if (dayAt(startsAt, timeZone) === dayAt(endsAt, timeZone)) return `${clock(startsAt)}–${clock(endsAt)}`;
  return `${clock(startsAt)} ${text("calendar.until", { when: dateTimeText(endsAt) })}`;
}

/** `Saturday 21 November`. Uses UTC, so clock changes can't shift the day. */
export function dayText(key: string, options: Intl.DateTimeFormatOptions = {}): string {
  const shape = { weekday: "long", day: "numeric", month: "long", ...options } as const;
  return new Intl.DateTimeFormat(locale, { ...shape, timeZone: "UTC" }).format(Date.parse(`${key}T12:00Z`));
}

/** Returns null if the clocks don't change on that day. */
export function clockChangeText({ clockChange }: Day): string | null {
  if (clockChange === 0) return null;
  const count = Math.abs(clockChange);
  return text(clockChange > 0 ? "calendar.clocksForward" : "calendar.clocksBack", { count });
}

/** The first day of the reader's week: 1 for Monday. */
export function firstWeekday(): number {
  const info = new Intl.Locale(locale) as Intl.Locale & {
    getWeekInfo?: () => { firstDay: number };
    weekInfo?: { firstDay: number };
  };
  return info.getWeekInfo?.().firstDay ?? info.weekInfo?.firstDay ?? 1;
}

/** Tells the items of a list apart. Staff can have several due dates for the same work. */
export const itemKey = ({ kind, subjectId, startsAt }: Item) => `${kind}-${subjectId}-${startsAt}`;
