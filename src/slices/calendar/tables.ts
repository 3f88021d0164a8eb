/** The tables of the calendar slice. */

import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

/** Events belong to the course, and stay when a person is erased. */
export const calendarTables = declareTables({
  /** An event of a course, such as a lecture or exam. */
  calendar_events: table({
    columns: {
      id: text,
      course_id: text,
      /** Events that were created together, such as a weekly lecture. */
      series_id: text,
      title: text,
      place: text,
      note: text,
      starts_at: integer,
      ends_at: integer,
      removed_at: integer.orNull,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["id"],
    indexes: {
      calendar_events_by_course: ["course_id", "starts_at"],
      calendar_events_by_series: ["series_id", "starts_at"],
    },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** The private address for subscribing to a person's calendar. */
  calendar_feeds: table({
    columns: {
      person_id: text,
      feed_id: text,
      /** SHA-256 of the secret in the address. The secret itself isn't stored. */
      secret_hash: text,
      created_at: integer,
    },
    key: ["person_id"],
    unique: { calendar_feeds_by_secret: ["secret_hash"] },
    personal: ["person_id", "feed_id", "secret_hash"],
    person: {
      theirs: ["person_id"],
      shown: "Private address of the calendar",
      leaveOut: ["feed_id", "secret_hash"],
      // People who know the old address could see that account, but must not see this one.
      whenMerged: "ended",
      inView: false,
    },
  }),
});

export type CalendarTables = RowsOf<typeof calendarTables>;
export type CalendarEventsTable = CalendarTables["calendar_events"];

/** Declares an operation with these tables. */
export const operation = operationFor<CalendarTables>();
