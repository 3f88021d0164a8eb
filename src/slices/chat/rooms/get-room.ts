import { z } from "zod";
import { present } from "#base/assert.ts";
import type { Database } from "#engines/store/port.ts";
import { isView, readOnly } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { archivedSince, teaches } from "#slices/courses/api.ts";
import { isInRoom } from "../policy.ts";
import { ChatRoom, roomIdField } from "../schema.ts";
import { type ChatRoomsTable, operation } from "../tables.ts";
import { partnersIn } from "./members.ts";
import { personIdOf, shownRooms } from "./rooms.ts";
import { hasBlocked, whyReadOnly } from "./writing.ts";

/** Returns a room without its messages. People can listen to its topic as long as they can call this. */
export const getRoom = operation({
  name: "chat.getRoom",
  summary: "Returns a chat room, and what you can do in it.",
  kind: "read",
  input: z.strictObject({ roomId: roomIdField }),
  output: z.object({
    room: ChatRoom,
    whyReadOnly: serverText.nullable().meta({ description: "Null if you can write in it." }),
    mayModerate: z.boolean().meta({ description: "Whether you can hide other people's messages." }),
    isBlocked: z
      .boolean()
      .meta({ description: "Whether you've blocked the other person in a direct conversation." }),
  }),
  policy: isInRoom,
  async handle({ db, actor, found: { row, courseId, access } }) {
    const [room] = await shownRooms(db, { actor, courseId }, [row]);
    const ownId = personIdOf(actor);
    const otherId = (await partnersIn(db, row.kind === "direct" ? [row.id] : [], ownId)).get(row.id);
    return {
      room: present(room, "the room is shown"),
      whyReadOnly: await obstacleTo(db, actor, row),
      mayModerate: teaches(access) && row.kind !== "direct",
      isBlocked: otherId !== undefined && (await hasBlocked(db, ownId, otherId)),
    };
  },
});

/**
 * Why the actor can't write in the room, or null. It includes what the kernel would refuse, so that the page can say it before
 * people type.
 */
async function obstacleTo(database: Database, actor: Actor, room: ChatRoomsTable): Promise<string | null> {
  if (isView(actor)) return readOnly.message;
  if ((await archivedSince(database, [room.course_id])).size > 0)
    return "This course is archived. You can still read its chat.";
  return whyReadOnly(database, room, personIdOf(actor));
}
