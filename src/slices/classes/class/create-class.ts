import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { weekly } from "#slices/calendar/api.ts";
import {
  AssignTo,
  changedBy,
  courseIdField,
  courseTimeZone,
  insertAssignTo,
  requireOnlyOwn,
  splitByTime,
  teachesCourse,
} from "#slices/courses/api.ts";
import { classCreated } from "../events.ts";
import {
  classesMax,
  descriptionField,
  inRoomField,
  LiveClass,
  meetingUrlField,
  titleField,
  weeksMax,
} from "../schema.ts";
import { type ClassRow, operation } from "../tables.ts";
import { requireTimes, shownClass } from "./classes.ts";

/**
 * Weekly classes keep their local time when clocks change. Each one is then changed or deleted on its own.
 * Assignees with their own `opensAt` get classes of their own, which start then.
 */
export const createClass = operation({
  name: "classes.createClass",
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
    weeks: z.int().min(1).max(weeksMax).default(1).describe("The number of weeks, including the first."),
    assignTo: AssignTo.optional(),
  }),
  output: z.object({ items: z.array(LiveClass) }),
  policy: teachesCourse,
  refusals: { too_many_classes: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, newId, emit } = context;
    const { courseId, weeks } = input;
    await requireOnlyOwn(tx, context.found, input.assignTo);
    requireTimes(input.startsAt, input.endsAt);
    const timeZone = await courseTimeZone(tx, courseId);
    const meetings = (await splitByTime(context, courseId, input.assignTo)).flatMap(({ at, assignTo }) => {
      const first = at === null ? input : { startsAt: at, endsAt: at + input.endsAt - input.startsAt };
      return weekly(first, weeks, timeZone).map((times) => ({ ...times, id: newId(), assignTo }));
    });
    const { count } = await tx
      .selectFrom("classes")
      .select(({ fn }) => fn.countAll().as("count"))
      .where("course_id", "=", courseId)
      .executeTakeFirstOrThrow();
    if (Number(count) + meetings.length > classesMax)
      throw new Refusal("too_many_classes", `A course can have at most ${classesMax} live classes.`);
    const rows = meetings.map(
      ({ id, startsAt, endsAt }): ClassRow => ({
        id,
        course_id: courseId,
        title: input.title,
        description: input.description,
        meeting_url: input.meetingUrl,
        in_room: input.isInRoom ? 1 : undefined,
        starts_at: startsAt,
        ends_at: endsAt,
        ...neverHeld,
        version: 1,
        updated_by: changedBy(actor),
        updated_at: now,
      }),
    );
    await tx.insertInto("classes").values(rows).execute();
    for (const { id, assignTo } of meetings) {
      await insertAssignTo(context, { courseId, id }, assignTo);
      emit(classCreated, { classId: id, courseId });
    }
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
  code_secret: undefined,
} as const;
