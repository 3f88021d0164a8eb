import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { weekly } from "#slices/calendar/api.ts";
import { changedBy, courseIdField, courseTimeZone, teachesCourse } from "#slices/courses/api.ts";
import { classCreated } from "../events.ts";
import { classesMax, descriptionField, LiveClass, meetingUrlField, titleField, weeksMax } from "../schema.ts";
import { type ClassRow, operation } from "../tables.ts";
import { requireTimes, shownClass } from "./classes.ts";

/** Weekly classes keep their local time when clocks change. Each one is then changed or deleted on its own. */
export const createClass = operation({
  name: "classes.createClass",
  summary: "Schedules a live class, once or weekly.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    description: descriptionField.default(""),
    meetingUrl: meetingUrlField.default(""),
    startsAt: instantField("start", "The start."),
    endsAt: instantField("end", "The end."),
    weeks: z.int().min(1).max(weeksMax).default(1).describe("The number of weeks, including the first."),
  }),
  output: z.object({ items: z.array(LiveClass) }),
  policy: teachesCourse,
  refusals: { too_many_classes: "failed_precondition" },
  async handle({ input, actor, tx, now, newId, emit }) {
    const { courseId, weeks } = input;
    requireTimes(input.startsAt, input.endsAt);
    const { count } = await tx
      .selectFrom("classes")
      .select(({ fn }) => fn.countAll().as("count"))
      .where("course_id", "=", courseId)
      .executeTakeFirstOrThrow();
    if (Number(count) + weeks > classesMax)
      throw new Refusal("too_many_classes", `A course can have at most ${classesMax} live classes.`);
    const rows = weekly(input, weeks, await courseTimeZone(tx, courseId)).map(
      ({ startsAt, endsAt }): ClassRow => ({
        id: newId(),
        course_id: courseId,
        title: input.title,
        description: input.description,
        meeting_url: input.meetingUrl,
        starts_at: startsAt,
        ends_at: endsAt,
        ...neverHeld,
        version: 1,
        updated_by: changedBy(actor),
        updated_at: now,
      }),
    );
    await tx.insertInto("classes").values(rows).execute();
    for (const { id } of rows) emit(classCreated, { classId: id, courseId });
    return { items: rows.map(shownClass) };
  },
});

/** The columns of a class that hasn't taken place. */
export const neverHeld = {
  live_since: null,
  ended_at: null,
  chat_room_id: null,
  notes_id: null,
  recording_id: null,
} as const;
