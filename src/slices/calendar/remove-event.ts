import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { calendarEventRemoved, calendarEventRestored } from "./events.ts";
import { eventOf } from "./events-of-courses.ts";
import { isStaffOfAnyEvent } from "./policy.ts";
import { CalendarEvent, eventIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Removes an event, or also the later ones in its series. Restoring undoes exactly one such removal. */
export const removeEvent = operation({
  name: "calendar.removeEvent",
  summary: "Removes or restores an event, alone or with all later events in its series.",
  kind: "command",
  input: z.strictObject({
    eventId: eventIdField,
    following: z
      .boolean()
      .default(false)
      .meta({ description: "Whether to include the later events in its series." }),
    restore: z.boolean().default(false).meta({ description: "Set to true to restore removed events." }),
  }),
  output: CalendarEvent,
  policy: isStaffOfAnyEvent,
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    const isRemoved = row.removed_at !== null;
    if (isRemoved !== input.restore) return eventOf(row);
    const changes = {
      removed_at: input.restore ? null : now,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    let update = tx
      .updateTable("calendar_events")
      .set((each) => ({ ...changes, version: each("version", "+", 1) }));
    update =
      input.following && row.series_id !== ""
        ? update.where("series_id", "=", row.series_id).where("starts_at", ">=", row.starts_at)
        : update.where("id", "=", row.id);
    // Events that were removed separately stay removed.
    await (row.removed_at === null
      ? update.where("removed_at", "is", null)
      : update.where("removed_at", "=", row.removed_at)
    ).execute();
    emit(input.restore ? calendarEventRestored : calendarEventRemoved, {
      eventId: row.id,
      courseId: row.course_id,
    });
    return eventOf({ ...row, ...changes, version: row.version + 1 });
  },
});
