import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { timeZonesOf } from "#slices/identity/api.ts";
import { gatherItems } from "./items.ts";
import { seesCalendar } from "./policy.ts";
import { CalendarCourse, CalendarItem, itemsMax, stretchMsMax } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns due dates and events in a period, for all your courses or one of them. */
export const getCalendar = operation({
  name: "calendar.getCalendar",
  summary: "Lists everything with a date in a period: in all your courses, or in one.",
  kind: "read",
  input: z.strictObject({
    from: instantField("start", "The start."),
    to: instantField("end", "The end, at most 100 days later. Not included."),
    courseId: courseIdField.optional(),
  }),
  output: z.object({
    items: z.array(CalendarItem),
    isComplete: z.boolean().meta({ description: "False if there is more. Ask for a shorter period." }),
    courses: z.array(CalendarCourse),
    timeZone: z.string().meta({ description: "Your time zone." }),
  }),
  policy: seesCalendar,
  examples: [{ summary: "A month", input: { from: 1_793_487_600_000, to: 1_796_079_600_000 } }],
  async handle({ input, actor, db, now, slices }) {
    const { from, to, courseId } = input;
    if (to <= from) throw invalidField("to", "The end must be after the start.");
    if (to - from > stretchMsMax) throw invalidField("to", "Ask for at most 100 days at a time.");
    const { items, courses, isComplete } = await gatherItems(
      { db, actor, slices },
      { from, to, limit: itemsMax, now },
      courseId,
    );
    const personId = actor.kind === "person" ? actor.personId : "";
    return {
      items: [...items],
      isComplete,
      courses: courses.map(({ courseId: id, code, title, timeZone, teaches, isArchived }) => ({
        courseId: id,
        code,
        title,
        timeZone,
        mayTeach: teaches && !isArchived,
      })),
      timeZone: (await timeZonesOf(db, [personId])).get(personId) ?? "UTC",
    };
  },
});
