/** Calendar days such as `2026-10-21`. They're shown in UTC, because such a day is the same everywhere. */
import { locale } from "../../ui/text.ts";

function dayFormat(): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat(locale, {
    day: "numeric",
    month: "short",
    year: "numeric",
    timeZone: "UTC",
  });
}

export function dayText(day: string): string {
  return dayFormat().format(Date.parse(day));
}

/** A range, or one day if both are the same. */
export function daysText(first: string, last: string): string {
  return dayFormat().formatRange(Date.parse(first), Date.parse(last));
}
