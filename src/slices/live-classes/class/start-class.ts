import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { createEmbeddedRoom, setRoomClosed } from "#slices/chat/api.ts";
import { assignedStudents } from "#slices/courses/api.ts";
import { classStarted } from "../events.ts";
import { classRoom } from "../live/room.ts";
import { hostsClass } from "../policy.ts";
import { classIdField, LiveClass } from "../schema.ts";
import { operation } from "../tables.ts";
import { shownClass } from "./classes.ts";

/** In a larger course, students raise their hand before they speak. Hosts can change that. */
const seminarStudentsMax = 30;

/** Starting a class that is live changes nothing, so two hosts can both press the button. */
export const startClass = operation({
  name: "live-classes.startClass",
  summary: "Starts a live class, so that students can join. One that has ended continues where it stopped.",
  kind: "command",
  assistantsMay: "give grades",
  priority: "high",
  input: z.strictObject({ classId: classIdField }),
  output: LiveClass,
  policy: hostsClass,
  async handle(context) {
    const { tx, now, emit } = context;
    const { row, courseId } = context.found;
    if (row.in_room)
      throw new Refusal("failed_precondition", "This class meets in a room. Take a roll call instead.");
    if (row.live_since !== null) return shownClass(row);
    if (row.chat_room_id !== null) await setRoomClosed(context, row.chat_room_id, false);
    const chatRoomId =
      row.chat_room_id ?? (await createEmbeddedRoom(context, { id: row.id, courseId, name: row.title }));
    const columns = { live_since: now, ended_at: null, chat_room_id: chatRoomId };
    await tx.updateTable("live_classes").set(columns).where("id", "=", row.id).execute();
    await tx
      .insertInto("live_class_stages")
      .values({
        class_id: row.id,
        shows: "people",
        slide: 1,
        board_page: 1,
        board_revision: 0,
        game_id: null,
        game_code: null,
        students_speak: (await assignedStudents(tx, courseId, row.id)).size <= seminarStudentsMax,
        students_draw: false,
        media_round: 1,
      })
      .onConflict((conflict) => conflict.column("class_id").doNothing())
      .execute();
    await classRoom.reload(tx, row.id);
    emit(classStarted, { classId: row.id, courseId });
    return shownClass({ ...row, ...columns });
  },
});
