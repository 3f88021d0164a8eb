/**
 * What search can find of chats. It checks access for each source, so a source is a segment of 100 messages, not one
 * message. Direct conversations are never indexed, because every node keeps the index as a plain file.
 */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { plainText, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { messageEdited, messagePosted, messageStateChanged } from "../events.ts";
import { lastSeqOf, messagesIn } from "../messages/message-store.ts";
import { roomsSeenBy } from "../policy.ts";
import { findRoom, roomNames } from "../rooms/rooms.ts";
import type { RoomKind } from "../schema.ts";
import type { ChatTables } from "../tables.ts";
import { roomSubject } from "./subject.ts";

const { kind } = roomSubject;
const segmentLength = 100;
const indexedKinds: readonly RoomKind[] = ["course", "group"];

/** The first segment has the room's id. These ids sort by room, then by position. */
function segmentId(roomId: string, seq: number): string {
  const number = Math.floor((seq - 1) / segmentLength);
  return number === 0 ? roomId : `${roomId}_${String(number).padStart(8, "0")}`;
}

function segmentOf(sourceId: string): { readonly roomId: string; readonly afterSeq: number } {
  const [roomId = "", number = "0"] = sourceId.split("_");
  return { roomId, afterSeq: Number(number) * segmentLength };
}

export const indexedChats = searchable({
  kind,
  path: ({ courseId, id }) => roomSubject.path({ courseId, id: segmentOf(id).roomId }),
  changed: on([messagePosted, messageEdited, messageStateChanged], ({ roomId, roomKind, seq }) =>
    indexedKinds.includes(roomKind) ? segmentId(roomId, seq) : null,
  ),
  async changes(database, sourceIds) {
    const changes: SourceChange[] = [];
    for (const sourceId of sourceIds) changes.push(await changeOf(database, sourceId));
    return changes;
  },
  async idsAfter(database, { after, limit, courseId }) {
    const from = segmentOf(after);
    let select = tablesOf<ChatTables>(database)
      .selectFrom("chat_rooms")
      .select(["id", "course_id"])
      .where("id", ">=", from.roomId)
      .where("kind", "in", indexedKinds);
    if (courseId !== undefined) select = select.where("course_id", "=", courseId);
    const ids: string[] = [];
    for (const room of await select
      .orderBy("id")
      .limit(limit + 1)
      .execute()) {
      // An empty room has a segment too. Otherwise a page of empty rooms would look like the end.
      const lastSeq = Math.max(1, await lastSeqOf(database, room));
      const firstSeq = room.id === from.roomId ? from.afterSeq + segmentLength + 1 : 1;
      for (let seq = firstSeq; seq <= lastSeq && ids.length < limit; seq += segmentLength)
        ids.push(segmentId(room.id, seq));
    }
    return ids;
  },
  async readable({ database, actor }, sourceIds) {
    const roomIds = sourceIds.map((id) => segmentOf(id).roomId);
    const rooms = await roomsSeenBy(database, actor, roomIds);
    const nameOf = await roomNames(database, actor, rooms);
    const seen = new Map(rooms.map((room) => [room.id, { courseId: room.course_id, title: nameOf(room) }]));
    return new Map(
      sourceIds.flatMap((id) => {
        const room = seen.get(segmentOf(id).roomId);
        return room === undefined ? [] : [[id, room] as const];
      }),
    );
  },
});

async function changeOf(database: Database, sourceId: string): Promise<SourceChange> {
  const { roomId, afterSeq } = segmentOf(sourceId);
  const room = await findRoom(database, roomId);
  if (room === undefined || room.removed_at !== null) return { kind, sourceId, change: "remove" };
  const messages = await messagesIn(database, room, (all) =>
    all
      .where("seq", ">", afterSeq)
      .where("seq", "<=", afterSeq + segmentLength)
      .where("state", "=", "shown")
      // The tutor only repeats the materials, and those should be found first.
      .where("author_id", "is not", null)
      .orderBy("seq"),
  );
  if (messages.length === 0) return { kind, sourceId, change: "remove" };
  return {
    kind,
    sourceId,
    change: "replace",
    part: "messages",
    audiences: [audienceOfCourse(room.course_id)],
    entries: messages.map(({ seq, text, author_id }) => ({
      place: `message=${seq}`,
      title: "",
      heading: "",
      body: plainText(text),
      authorId: author_id,
    })),
  };
}
