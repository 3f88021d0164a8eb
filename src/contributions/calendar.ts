/** The dates that a slice puts on the calendar. They are read when someone looks, and never stored twice. */

import { contributionPoint } from "#kernel/contributions/point.ts";
import type { AttendedCourse } from "./membership.ts";
import type { Asking, Subject } from "./subject.ts";

/** The kinds of dates, for any subject. */
export const dateKinds = ["due", "until", "available", "announcement", "meeting", "exam"] as const;

/** What each kind of date means, so that the calendar doesn't have to know whose it is. */
export const dateMeanings = {
  due: "due",
  until: "closes",
  available: "opens",
  announcement: "posted",
  meeting: "event",
  exam: "event",
} as const satisfies Record<(typeof dateKinds)[number], string>;

export interface CalendarQuestion extends Asking {
  /** The actor's courses. Never empty. */
  readonly courses: readonly AttendedCourse[];
  readonly from: number;
  /** The end of the period, which isn't included in it. */
  readonly to: number;
  readonly limit: number;
}

export interface DatedThing {
  /** For a contribution with several kinds of things. */
  readonly about?: Subject;
  readonly parentId?: string | undefined;
  readonly id: string;
  readonly courseId: string;
  readonly title: string;
  /** Whether only people who teach can see it. */
  readonly isDraft: boolean;
  readonly version: number;
  readonly updatedAt: number;
  /** Its dates as they apply to the actor. The calendar drops those outside the period. */
  readonly dates: { readonly [Kind in (typeof dateKinds)[number]]?: number | null };
  /** The end of a `meeting`, or of an `exam` that has a day but no time. */
  readonly endsAt?: number;
}

/** Puts dates on the calendar and in subscribed calendars. */
export const calendarDates = contributionPoint<{
  readonly about: Subject;
  /**
   * The things with a date in the period that the actor may see. `limit` different ones are enough. A thing with several
   * sets of dates is listed once for each.
   */
  readonly between: (question: CalendarQuestion) => Promise<readonly DatedThing[]>;
}>();
