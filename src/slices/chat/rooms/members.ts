/** What is stored about people in rooms: how far they have read, and who has a direct conversation with whom. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ChatMembersTable, ChatRoomsTable, ChatTables } from "../tables.ts";

/** Enough to find a room's rows on their shard. */
export type RoomKey = Pick<ChatRoomsTable, "id" | "course_id">;

const defaults = { read_seq: 0, is_muted: false, is_banned: false } as const;
type MemberState = Pick<ChatMembersTable, keyof typeof defaults>;

/** One person's rows in these rooms, by the room's id. */
export async function memberRows(
  database: Database,
  { courseId, personId, roomIds }: { courseId: string; personId: string | null; roomIds: readonly string[] },
): Promise<ReadonlyMap<string, MemberState>> {
  if (personId === null || roomIds.length === 0) return new Map();
  const rows = await tablesOf<ChatTables>(database)
    .selectFrom("chat_members")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("room_id", "in", roomIds)
    .where("person_id", "=", personId)
    .execute();
  return new Map(rows.map((row) => [row.room_id, row]));
}

export async function memberState(
  database: Database,
  room: RoomKey,
  personId: string | null,
): Promise<MemberState> {
  const rows = await memberRows(database, { courseId: room.course_id, personId, roomIds: [room.id] });
  return rows.get(room.id) ?? defaults;
}

export async function updateMember(
  database: Database,
  room: RoomKey,
  personId: string,
  changes: Partial<MemberState>,
): Promise<void> {
  await tablesOf<ChatTables>(database)
    .insertInto("chat_members")
    .values({ course_id: room.course_id, room_id: room.id, person_id: personId, ...defaults, ...changes })
    .onConflict((conflict) => conflict.columns(["course_id", "room_id", "person_id"]).doUpdateSet(changes))
    .execute();
}

/** Someone's direct conversations in a course, the newest first. */
export async function directRoomIdsOf(
  database: Database,
  courseId: string,
  personId: string,
): Promise<string[]> {
  const rows = await tablesOf<ChatTables>(database)
    .selectFrom("chat_direct_members")
    .select("room_id")
    .where("person_id", "=", personId)
    .where("course_id", "=", courseId)
    .orderBy("room_id", "desc")
    .execute();
  return rows.map((row) => row.room_id);
}

/** The other person in each of these direct conversations, by the room's id. Missing if their account is gone. */
export async function partnersIn(
  database: Database,
  roomIds: readonly string[],
  personId: string,
): Promise<ReadonlyMap<string, string>> {
  if (roomIds.length === 0) return new Map();
  const rows = await tablesOf<ChatTables>(database)
    .selectFrom("chat_direct_members")
    .select(["room_id", "person_id"])
    .where("room_id", "in", roomIds)
    .where("person_id", "!=", personId)
    .execute();
  return new Map(rows.map((row) => [row.room_id, row.person_id]));
}
