/** Lets people report messages, and moderators hide them. */
import type { Database } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { type Content, moderatedContent } from "#slices/moderation/api.ts";
import { messageEdited, messagePosted, messageStateChanged } from "../events.ts";
import { eventFacts, readMessages, updateMessage } from "../messages/message-store.ts";
import { roomsSeenBy } from "../policy.ts";
import { findRoom } from "../rooms/rooms.ts";
import { roomSubject } from "./subject.ts";

export const moderatedMessages = moderatedContent({
  kind: "chat_message",
  looksFor: ["abuse", "distress"],
  written: on([messagePosted, messageEdited], (facts) =>
    facts.roomKind === "direct" || ("isFromTutor" in facts && facts.isFromTutor)
      ? null
      : { courseId: facts.courseId, ids: [facts.messageId] },
  ),
  async load(database, courseId, ids) {
    const contents = new Map<string, Content>();
    for (const [roomId, messages] of Map.groupBy(
      await undeleted(database, courseId, ids),
      (each) => each.room_id,
    )) {
      const room = await findRoom(database, roomId);
      if (room?.removed_at !== null) continue;
      for (const { id, seq, author_id, text, state } of messages)
        contents.set(id, {
          authorId: author_id ?? "system",
          text,
          path: `${roomSubject.path({ courseId, id: roomId })}#message=${seq}`,
          isHidden: state === "hidden",
          isPrivate: room.kind === "direct",
        });
    }
    return contents;
  },
  async seenBy({ database, actor }, courseId, ids) {
    const shown = (await undeleted(database, courseId, ids)).filter(({ state }) => state === "shown");
    const rooms = await roomsSeenBy(
      database,
      actor,
      shown.map((message) => message.room_id),
    );
    return new Set(
      shown.filter((message) => rooms.some(({ id }) => id === message.room_id)).map(({ id }) => id),
    );
  },
  async setHidden({ tx, emit }, { courseId, id }, isHidden) {
    const [message] = await undeleted(tx, courseId, [id]);
    const room = message && (await findRoom(tx, message.room_id));
    if (message === undefined || room === undefined) return;
    await updateMessage(tx, message, { state: isHidden ? "hidden" : "shown" });
    emit(messageStateChanged, eventFacts(room, message));
  },
});

function undeleted(database: Database, courseId: string, ids: readonly string[]) {
  return readMessages(database, (all) =>
    all.where("course_id", "=", courseId).where("id", "in", ids).where("state", "!=", "deleted"),
  );
}
