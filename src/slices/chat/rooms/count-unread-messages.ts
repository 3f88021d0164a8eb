import { z } from "zod";
import { ownIdOf } from "#kernel/access/view.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { chatsInCourse } from "../policy.ts";
import { roomIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { memberRows } from "./members.ts";
import { listedRooms } from "./rooms.ts";

/** Beyond this, more messages don't change the answer, so open pages don't load it again. */
const countMax = 100;

/** Counts without reading any messages. */
export const countUnreadMessages = operation({
  name: "chat.countUnreadMessages",
  summary: "Counts the messages that you haven't read in each of your chat rooms in a course.",
  kind: "read",
  priority: "low",
  input: z.strictObject({
    courseId: courseIdField,
    exceptRoomId: roomIdField.optional().meta({
      description: "The room that you have open. Its messages then don't cause a watch to run again.",
    }),
  }),
  output: z.object({
    rooms: z
      .array(z.object({ roomId: z.string(), unread: z.int() }).meta({ id: "UnreadChatRoom" }))
      .meta({ description: `Rooms with unread messages, unless they're muted. Counts stop at ${countMax}.` }),
  }),
  policy: chatsInCourse,
  async handle({ input: { courseId, exceptRoomId }, db, actor, found }) {
    const listed = (await listedRooms(db, { ...found, actor })).map(({ id }) => id);
    const own = await memberRows(db, { courseId, personId: ownIdOf(actor), roomIds: listed });
    const counted = listed.filter((id) => id !== exceptRoomId && own.get(id)?.is_muted !== true);
    if (counted.length === 0) return { rooms: [] };
    const counters = await db
      .selectFrom("chat_counters")
      .select(["room_id", "last_seq"])
      .where("course_id", "=", courseId)
      .where("room_id", "in", counted)
      .orderBy("room_id")
      .execute();
    const rooms = counters.map(({ room_id: roomId, last_seq }) => ({
      roomId,
      unread: Math.min(countMax, last_seq - (own.get(roomId)?.read_seq ?? 0)),
    }));
    return { rooms: rooms.filter(({ unread }) => unread > 0) };
  },
});
