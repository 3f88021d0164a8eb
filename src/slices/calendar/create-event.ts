import { z } from "zod";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { changedBy, courseIdField, courseTimeZone, isCourseStaff } from "#slices/courses/api.ts";
import { calendarEventCreated } from "./events.ts";
import { eventOf, requireTimes, weekly } from "./events-of-courses.ts";
import {
  CalendarEvent,
  eventNoteField,
  eventPlaceField,
  eventsMax,
  eventTitleField,
  weeksMax,
} from "./schema.ts";
import { operation } from "./tables.ts";

/** Adds an event to a course's calendar, or one per week at the same local time. */
export const createEvent = operation({
  name: "calendar.createEvent",
  summary: "Adds an event to a course's calendar, once or weekly.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: eventTitleField,
    place: eventPlaceField.default(""),
    note: eventNoteField.default(""),
    startsAt: instantField("start", "The start."),
    endsAt: instantField("end", "The end."),
    weeks: z
      .int()
      .min(1)
      .max(weeksMax)
      .default(1)
      .meta({ description: "The number of weeks in which it takes place, including the first." }),
  }),
  output: z.object({ items: z.array(CalendarEvent) }),
  policy: isCourseStaff,
  refusals: { too_many_events: "failed_precondition" },
  examples: [
    {
      summary: "A weekly lecture for 15 weeks",
      input: {
        courseId: "01a1fc9d-feda-7000-ab33-c7ffadd4fa47",
        title: "Lecture",
        place: "Room 204",
        startsAt: 1_792_998_000_000,
        endsAt: 1_793_003_400_000,
        weeks: 15,
      },
    },
  ],
  async handle({ input, actor, tx, now, newId, emit }) {
    const { courseId, weeks } = input;
    requireTimes(input);
    const { events } = await tx
      .selectFrom("calendar_events")
      .select((each) => each.fn.countAll<number>().as("events"))
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .executeTakeFirstOrThrow();
    if (Number(events) + weeks > eventsMax)
      throw new Refusal(
        "too_many_events",
        `A course can have at most ${eventsMax} events. This one has ${events}.`,
      );
    const seriesId = weeks === 1 ? "" : newId();
    const rows = weekly(input, weeks, await courseTimeZone(tx, courseId)).map(({ startsAt, endsAt }) => ({
      id: newId(),
      course_id: courseId,
      series_id: seriesId,
      title: cleanLine(input.title),
      place: cleanLine(input.place),
      note: input.note,
      starts_at: startsAt,
      ends_at: endsAt,
      removed_at: null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    }));
    await tx.insertInto("calendar_events").values(rows).execute();
    const [first] = rows;
    emit(calendarEventCreated, { eventId: present(first, "a series has a first event").id, courseId });
    return { items: rows.map(eventOf) };
  },
});
