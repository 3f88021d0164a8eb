/** Everything that belongs to the calendar slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { closeFeed, feedAccess } from "./close-feed.ts";
import { calendarLife } from "./course-life.ts";
import { createEvent } from "./create-event.ts";
import { getCalendar } from "./get-calendar.ts";
import { getFeed } from "./get-feed.ts";
import { migrations } from "./migrations.ts";
import { openFeed } from "./open-feed.ts";
import { readFeed } from "./read-feed.ts";
import { removeEvent } from "./remove-event.ts";
import { calendarTables } from "./tables.ts";
import { calendarThings } from "./things.ts";
import { updateEvent } from "./update-event.ts";

export const calendarSlice = {
  name: "calendar",
  grpcService: "CalendarService",
  uses: ["identity", "courses"],
  summary: "Due dates and events in your courses.",
  operations: [getCalendar, createEvent, updateEvent, removeEvent, getFeed, openFeed, closeFeed, readFeed],
  staysOpen: [
    {
      reason: "The calendar, which only has titles and dates.",
      only: [getCalendar, getFeed, openFeed, closeFeed, readFeed],
    },
  ],
  migrations,
  withinSections: [
    {
      reason: "Dates, without work from students.",
      only: [getCalendar, createEvent, updateEvent, removeEvent, getFeed, closeFeed, openFeed, readFeed],
    },
  ],
  tables: calendarTables,
  things: calendarThings,
  course: calendarLife,
  contributes: [feedAccess],
} as const satisfies Slice;
