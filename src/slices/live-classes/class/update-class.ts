import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { AssignTo, assignedStudents, saveAssignTo, versionField } from "#slices/courses/api.ts";
import { classUpdated } from "../events.ts";
import { classRows, hostsClass } from "../policy.ts";
import { gradesOfAttendance } from "../roll-call/column.ts";
import { dropAbsences } from "../roll-call/record-absences.ts";
import {
  classIdField,
  descriptionField,
  inRoomField,
  LiveClass,
  meetingUrlField,
  titleField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { requireTimes, shownClass } from "./classes.ts";

/** Also works during a class, so that a host can switch to another meeting program if the video fails. */
export const updateClass = operation({
  name: "live-classes.updateClass",
  summary: "Changes a live class. One that has ended is scheduled again if you move it to a later time.",
  kind: "command",
  input: z.strictObject({
    classId: classIdField,
    version: versionField("the class"),
    title: titleField.optional(),
    description: descriptionField.optional(),
    meetingUrl: meetingUrlField.optional(),
    isInRoom: inRoomField.optional(),
    startsAt: instantField("start", "The start.").optional(),
    endsAt: instantField("end", "The end.").optional(),
    assignTo: AssignTo.optional(),
  }),
  output: LiveClass,
  policy: hostsClass,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfAttendance,
  async handle(context) {
    const { input, tx, now, emit } = context;
    const { row } = context.found;
    await classRows.requireVersion(tx, row, input.version);
    const { startsAt = row.starts_at, endsAt = row.ends_at } = input;
    requireTimes(startsAt, endsAt);
    const isMoved = input.isInRoom !== undefined && input.isInRoom !== (row.in_room === true);
    if (isMoved && (row.live_since !== null || row.chat_room_id !== null))
      throw invalidField("isInRoom", "This class has already started, so you can't change where it meets.");
    const isRescheduled = startsAt !== row.starts_at && startsAt > now;
    const updated = await classRows.update(context, row, {
      title: input.title ?? row.title,
      description: input.description ?? row.description,
      meeting_url: input.meetingUrl ?? row.meeting_url,
      ...(isMoved && { in_room: !row.in_room }),
      starts_at: startsAt,
      ends_at: endsAt,
      ended_at: isRescheduled ? null : row.ended_at,
    });
    if (input.assignTo !== undefined) {
      const before = await assignedStudents(tx, row.course_id, row.id);
      await saveAssignTo(context, { courseId: row.course_id, id: row.id }, input.assignTo);
      const after = await assignedStudents(tx, row.course_id, row.id);
      await dropAbsences(context, row.id, [...before.difference(after)]);
    }
    emit(classUpdated, { classId: row.id, courseId: row.course_id });
    return shownClass(updated);
  },
});
