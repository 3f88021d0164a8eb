import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { versionField } from "#slices/courses/api.ts";
import { calendarEventUpdated } from "./events.ts";
import { eventOf, requireTimes } from "./events-of-courses.ts";
import { eventRows, isStaffOfEvent } from "./policy.ts";
import { CalendarEvent, eventIdField, eventNoteField, eventPlaceField, eventTitleField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Changes the given fields of one event. The rest of its series stays the same. */
export const updateEvent = operation({
  name: "calendar.updateEvent",
  summary: "Changes the title, place, details or time of an event.",
  kind: "command",
  input: z.strictObject({
    eventId: eventIdField,
    version: versionField("the event"),
    title: eventTitleField.optional(),
    place: eventPlaceField.optional(),
    note: eventNoteField.optional(),
    startsAt: instantField("start", "The start.").optional(),
    endsAt: instantField("end", "The end.").optional(),
  }),
  output: CalendarEvent,
  policy: isStaffOfEvent,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await eventRows.requireVersion(tx, row, input.version);
    const times = { startsAt: input.startsAt ?? row.starts_at, endsAt: input.endsAt ?? row.ends_at };
    requireTimes(times);
    const updated = await eventRows.update({ tx, actor, now }, row, {
      title: cleanLine(input.title ?? row.title),
      place: cleanLine(input.place ?? row.place),
      note: input.note ?? row.note,
      starts_at: times.startsAt,
      ends_at: times.endsAt,
    });
    emit(calendarEventUpdated, { eventId: row.id, courseId: row.course_id });
    return eventOf(updated);
  },
});
