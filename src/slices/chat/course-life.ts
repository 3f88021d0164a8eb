/** A copy of a course gets its rooms, empty. Messages belong to people, so they are never copied. */
import { z } from "zod";
import { courseLifeFor, coursePartFor, privateBytes } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { roomSubject } from "./contributions/subject.ts";
import { chatFiles } from "./messages/files.ts";
import { dropSomeOfRoom, removeRoom } from "./rooms/delete-room.ts";
import { insertRoom, selectRooms } from "./rooms/rooms.ts";
import { courseRoomsMax, roomNameField } from "./schema.ts";
import type { ChatTables } from "./tables.ts";

const rooms = coursePartFor<ChatTables>()({
  choice: "chat",
  isItem: true,
  read: ({ db, courseId }) => selectRooms(db, courseId, "course").execute(),
  idOf: (room) => room.id,
  portable: {
    name: "chat_room",
    schema: z.object({ id: z.string(), kind: z.literal("course"), name: roomNameField }),
    max: courseRoomsMax,
    hasNoDrafts: true,
    nameOf: (room) => room.name,
    titleOf: (room) => room.name,
    path: roomSubject.path,
    async remove(step, id) {
      const messages = step.tx
        .selectFrom("chat_messages")
        .select("id")
        .where("course_id", "=", step.courseId)
        .where("room_id", "=", id);
      if (await messages.limit(1).executeTakeFirst())
        throw new Refusal("failed_precondition", "People have written in it.");
      await removeRoom(step, id);
    },
  },
  async write(step, copied) {
    for (const { id, kind, name } of copied)
      await insertRoom(step, { id: step.newIdOf(id), course_id: step.courseId, kind, name });
  },
});

export const chatLife = courseLifeFor<ChatTables>()({
  parts: [rooms],
  async purge(step, courseId) {
    if ((await chatFiles.drop(step, { course_id: courseId })) > 0) return true;
    const room = await step.tx
      .selectFrom("chat_rooms")
      .selectAll()
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (room !== undefined) await dropSomeOfRoom(step, room);
    return room !== undefined;
  },
  bytes: async (db, courseIds) => privateBytes(await chatFiles.bytes(db, courseIds)),
});
