/** The tables of the calendar slice. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** An event of a course, such as a lecture or exam. */
export interface CalendarEventsTable {
  id: string;
  course_id: string;
  /** Events that were created together, such as a weekly lecture. */
  series_id: string;
  title: string;
  place: string;
  note: string;
  starts_at: number;
  ends_at: number;
  removed_at: number | null;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** The private address for subscribing to a person's calendar. */
export interface CalendarFeedsTable {
  person_id: string;
  feed_id: string;
  /** SHA-256 of the secret in the address. The secret itself isn't stored. */
  secret_hash: string;
  created_at: number;
}

export interface CalendarTables {
  calendar_events: CalendarEventsTable;
  calendar_feeds: CalendarFeedsTable;
}

/** All tables, with the columns that contain personal data. */
export const calendarTables: Readonly<Record<keyof CalendarTables, TableFacts>> = {
  calendar_events: { personal: ["updated_by"] },
  calendar_feeds: { personal: ["person_id", "feed_id", "secret_hash"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<CalendarTables>();
