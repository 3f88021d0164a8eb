import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { courseRoomsMax, roomNameField } from "../schema.ts";
import { operation } from "../tables.ts";
import { insertRoom, selectRooms } from "./rooms.ts";

/** Adds a room that everyone in the course is in. */
export const createRoom = operation({
  name: "chat.createRoom",
  summary: "Adds a chat room for the whole course.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, name: roomNameField }),
  output: z.object({ roomId: z.string() }),
  policy: isCourseStaff,
  refusals: { too_many_rooms: "failed_precondition" },
  async handle(context) {
    const { courseId, name } = context.input;
    if ((await selectRooms(context.tx, courseId, "course").execute()).length >= courseRoomsMax)
      throw new Refusal(
        "too_many_rooms",
        `A course can have up to ${courseRoomsMax} rooms. Delete one first.`,
      );
    const { id } = await insertRoom(context, { course_id: courseId, kind: "course", name });
    return { roomId: id };
  },
});
