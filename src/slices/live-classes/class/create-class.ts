import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { weekly } from "#slices/calendar/api.ts";
import {
  AssignTo,
  changedBy,
  courseIdField,
  courseTimeZone,
  isCourseStaff,
  splitByTime,
} from "#slices/courses/api.ts";
import {
  descriptionField,
  inRoomField,
  LiveClass,
  meetingUrlField,
  titleField,
  weeksMax,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { addClasses } from "./add-classes.ts";
import { requireTimes, shownClass } from "./classes.ts";

/**
 * Weekly classes keep their local time when clocks change. Each one is then changed or deleted on its own.
 * Assignees with their own `opensAt` get classes of their own, which start then.
 */
export const createClass = operation({
  name: "live-classes.createClass",
  summary: "Schedules a live class, once or weekly.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    description: descriptionField.default(""),
    meetingUrl: meetingUrlField.default(""),
    isInRoom: inRoomField.default(false),
    startsAt: instantField("start", "The start."),
    endsAt: instantField("end", "The end."),
    weeks: z
      .int()
      .min(1)
      .max(weeksMax)
      .default(1)
      .meta({ description: "The number of weeks, including the first." }),
    assignTo: AssignTo.optional(),
  }),
  output: z.object({
    items: z
      .array(LiveClass)
      .meta({ description: "If there are very many, only the earliest. The rest follow in a moment." }),
  }),
  policy: isCourseStaff,
  refusals: { too_many_classes: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx } = context;
    const { weeks, startsAt, endsAt, assignTo, ...details } = input;
    requireTimes(startsAt, endsAt);
    const timeZone = await courseTimeZone(tx, input.courseId);
    const parts = await splitByTime(context, input.courseId, assignTo);
    const meetings = parts.flatMap(({ at }, audience) => {
      const first = at === null ? { startsAt, endsAt } : { startsAt: at, endsAt: at + endsAt - startsAt };
      return weekly(first, weeks, timeZone).map((times) => ({ ...times, audience }));
    });
    const rows = await addClasses(context, {
      ...details,
      by: changedBy(actor),
      audiences: parts.map((part) => part.assignTo),
      meetings: meetings.toSorted((a, b) => a.startsAt - b.startsAt),
    });
    return { items: rows.map(shownClass) };
  },
});
