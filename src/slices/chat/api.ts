/**
 * What other slices may use of chat: a room of their own, such as the chat of a live class. It's in no list, and sends
 * no notifications. Chat deletes it with its course, and erases and merges the people in it.
 */
import type { Database } from "#engines/store/port.ts";
import { namesOf } from "#slices/identity/api.ts";
import { messagesIn } from "./messages/message-store.ts";
import { updateMember } from "./rooms/members.ts";
import { type AnyStep, findRoom, insertRoom } from "./rooms/rooms.ts";

export { removeRoom } from "./rooms/delete-room.ts";
export { setRoomClosed } from "./rooms/update-room.ts";
export { mutedAmong } from "./rooms/writing.ts";

/**
 * Creates a room for everyone who takes or teaches the course, or for one group and the staff. Returns its id.
 * With the `id` of an activity, it's only for the students that the activity is for.
 */
export async function createEmbeddedRoom(
  step: Pick<AnyStep, "tx" | "now" | "newId">,
  {
    courseId,
    name,
    groupId = null,
    id = step.newId(),
  }: { id?: string; courseId: string; name: string; groupId?: string | null },
): Promise<string> {
  return (
    await insertRoom(
      { ...step, newId: () => id },
      { course_id: courseId, kind: "embedded", name, group_id: groupId },
    )
  ).id;
}

/** Keeps someone out of an embedded room, or lets them back in. Their open pages stop getting its messages. */
export async function setBanned(
  { tx }: Pick<AnyStep, "tx">,
  { roomId, personId, isBanned }: { roomId: string; personId: string; isBanned: boolean },
): Promise<void> {
  const room = await findRoom(tx, roomId);
  if (room !== undefined) await updateMember(tx, room, personId, { is_banned: isBanned });
}

export interface TranscriptLine {
  readonly seq: number;
  /** Null for the tutor. */
  readonly authorId: string | null;
  readonly authorName: string;
  /** Markdown. */
  readonly text: string;
  /** Milliseconds UTC. */
  readonly createdAt: number;
}

/** The next messages of an embedded room, without deleted and hidden ones. It checks no access. */
export async function transcriptOf(
  database: Database,
  roomId: string,
  { afterSeq, limit }: { afterSeq: number; limit: number },
): Promise<TranscriptLine[]> {
  const room = await findRoom(database, roomId);
  if (room?.kind !== "embedded") return [];
  const messages = await messagesIn(database, room, (all) =>
    all.where("seq", ">", afterSeq).where("state", "=", "shown").orderBy("seq").limit(limit),
  );
  const nameOf = await namesOf(
    database,
    messages.flatMap((message) => message.author_id ?? []),
  );
  return messages.map(({ seq, author_id: authorId, text, created_at: createdAt }) => ({
    seq,
    authorId,
    authorName: authorId === null ? "Tutor" : nameOf(authorId),
    text,
    createdAt,
  }));
}
