import { text } from "../../ui/text.ts";
import { dateTimeIn } from "./course-dates.ts";
import { fieldOf } from "./course-time.ts";
import { zoneName } from "./local-time.ts";
import "../messages.ts";

/** Dates are typed in the course's time zone, but shown in the reader's. Null if both clocks say the same. */
export function ownTimeText(at: number | null, timeZone: string): string | null {
  if (at === null || fieldOf(at, timeZone) === fieldOf(at, zoneName())) return null;
  return text("ownTime", { when: dateTimeIn(at, timeZone) });
}
