/** Dates in the reader's time zone, followed by the course's time where it differs. */
import { instantText } from "../../ui/instant-text.ts";
import { locale } from "../../ui/text.ts";
import { zoneName } from "./local-time.ts";

export function dateTimeIn(at: number, timeZone: string): string {
  return instantText(at, { own: zoneName(), course: timeZone, locale });
}
