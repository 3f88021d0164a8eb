/** Dates in the reader's time zone, which is named if the course has another. */
import { instantText, shortInstantText } from "../../ui/instant-text.ts";
import { locale } from "../../ui/text.ts";
import { zoneName } from "./local-time.ts";

export function dateTimeIn(at: number, timeZone: string): string {
  return shortInstantText(at, { own: zoneName(), course: timeZone, locale });
}

/** With the year and the time in the course, for setting a date and for receipts. */
export function fullDateTimeIn(at: number, timeZone: string): string {
  return instantText(at, { own: zoneName(), course: timeZone, locale });
}
