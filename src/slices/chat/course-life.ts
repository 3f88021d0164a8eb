/** A copy of a course gets its rooms, empty. Messages belong to people, so they are never copied. */
import { courseLifeFor, coursePartFor, privateBytes } from "#kernel/declare/course-life.ts";
import { chatFiles } from "./messages/files.ts";
import { dropSomeOfRoom } from "./rooms/delete-room.ts";
import { insertRoom, selectRooms } from "./rooms/rooms.ts";
import type { ChatTables } from "./tables.ts";

const rooms = coursePartFor<ChatTables>()({
  choice: "chat",
  isItem: true,
  read: ({ db, courseId }) => selectRooms(db, courseId, "course").execute(),
  idOf: (room) => room.id,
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
