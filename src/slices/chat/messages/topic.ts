/** How messages reach the people who have a room open. */
import { topic } from "#kernel/declare/topic.ts";
import { messageEdited, messagePosted, messageStateChanged, reactionsChanged } from "../events.ts";
import { getRoom } from "../rooms/get-room.ts";
import { findMessage } from "./message-store.ts";
import { shownMessages } from "./shown-messages.ts";

/** Each event comes with the whole `message` as it is now, or null if it was erased. So no one has to read it. */
export const roomTopic = topic({
  name: "chat.room",
  key: "roomId",
  events: [messagePosted, messageEdited, messageStateChanged, reactionsChanged],
  read: getRoom,
  async expand(database, { courseId, roomId, messageId }) {
    const room = { id: roomId, course_id: courseId };
    const stored = await findMessage(database, room, messageId);
    const [message = null] = stored === undefined ? [] : await shownMessages(database, room, [stored], null);
    return { message };
  },
});
