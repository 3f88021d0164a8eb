/** Copies events with a course, moved by the same number of days as the rest. */
import { z } from "zod";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { calendarEventRemoved } from "./events.ts";
import {
  eventDurationMsMax,
  eventNoteLengthMax,
  eventPlaceLengthMax,
  eventsMax,
  eventTitleField,
} from "./schema.ts";
import type { CalendarTables } from "./tables.ts";
import { calendarTables } from "./tables.ts";

const eventRows = coursePartFor<CalendarTables>()({
  choice: "outline",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("calendar_events")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .orderBy("starts_at")
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  dates: ({ title, starts_at: startsAt, ends_at: endsAt }) => [
    { title, field: "starts_at", at: startsAt },
    { title, field: "ends_at", at: endsAt },
  ],
  portable: {
    name: "event",
    schema: rowSchema(calendarTables.calendar_events, {
      title: eventTitleField,
      place: z.string().max(eventPlaceLengthMax),
      note: z.string().max(eventNoteLengthMax),
      // Each copy adds its course's id at the start.
      series_id: z.string().transform((id) => id.slice(-36)),
      removed_at: reset(null),
    }).refine(
      ({ starts_at, ends_at }) => starts_at <= ends_at && ends_at - starts_at <= eventDurationMsMax,
      "It ends before it starts, or is too long.",
    ),
    max: eventsMax,
    hasNoDrafts: true,
    needsDates: true,
    titleOf: (row) => row.title,
    path: () => "/calendar",
    async remove({ tx, now, emit, courseId }, id) {
      await tx.updateTable("calendar_events").set({ removed_at: now }).where("id", "=", id).execute();
      emit(calendarEventRemoved, { eventId: id, courseId });
    },
  },
  async write({ tx, now, courseId, by, newIdOf, shift, relinked }, rows) {
    for (const row of rows)
      await tx
        .insertInto("calendar_events")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          // The series gets a new id in the copy. It only has to be unique.
          series_id: row.series_id === "" ? "" : `${courseId}:${row.series_id}`,
          note: relinked(row.note),
          starts_at: shift(row.starts_at),
          ends_at: shift(row.ends_at),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

export const calendarLife = courseLifeFor<CalendarTables>()({
  parts: [eventRows],
});
