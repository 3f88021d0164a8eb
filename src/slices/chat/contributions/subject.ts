/** Where rooms are shown, who sees them, and who is notified of them. */

import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { personAddressed } from "../events.ts";
import { roomsSeenBy } from "../policy.ts";
import { getRoom } from "../rooms/get-room.ts";
import { roomNames } from "../rooms/rooms.ts";
import type { ChatTables } from "../tables.ts";

export const roomSubject: Subject = {
  kind: "chat_room",
  path: ({ courseId, id }) => `/courses/${courseId}/chat/${id}`,
  async seenBy({ database, actor }, ids) {
    const rooms = await roomsSeenBy(database, actor, ids);
    const nameOf = await roomNames(database, actor, rooms);
    return new Map(rooms.map((room) => [room.id, { title: nameOf(room) }]));
  },
};

/** Admins see these names, so they don't say who is in a direct conversation. */
export const roomThing: ThingKind = {
  kind: roomSubject.kind,
  async named(database, ids) {
    const rooms = await tablesOf<ChatTables>(database)
      .selectFrom("chat_rooms")
      .selectAll()
      .where("id", "in", ids)
      .where("kind", "!=", "direct")
      .execute();
    const nameOf = await roomNames(database, { kind: "anonymous" }, rooms);
    return new Map(rooms.map((room) => [room.id, { title: nameOf(room), courseId: room.course_id }]));
  },
};

export const roomActs = actsOn({
  kind: roomSubject.kind,
  acts: [{ act: "see", operation: getRoom, input: ({ id }) => ({ roomId: id }) }],
});

/** However many messages follow, people get one notification from a room until they have read on in it. */
function whenAddressed({ isDirect }: { readonly isDirect: boolean }) {
  return on([personAddressed], ({ courseId, roomId, roomKind, personId, readSeq }) =>
    isDirect === (roomKind === "direct")
      ? { courseId, id: roomId, to: { personId }, oncePer: readSeq }
      : null,
  );
}

export const chatNotifications = [
  notification({
    kind: "chat_mention",
    about: roomSubject,
    when: whenAddressed({ isDirect: false }),
    mail: "digest",
    line: (title) => `Someone mentioned you or replied to you in ${title}`,
    because: "you're in the chat room",
  }),
  notification({
    kind: "chat_direct_message",
    about: roomSubject,
    when: whenAddressed({ isDirect: true }),
    isPrivate: true,
    mail: "digest",
    line: (title) => `New message from ${title}`,
    because: "someone wrote to you",
  }),
];
