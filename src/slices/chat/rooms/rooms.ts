/** Creates rooms, and names them for the person who is looking. */
import { lookUp } from "#base/look-up.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { ownIdOf, seesPrivateRows } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { groupsByIds } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { roomsOpenTo, type Visitor } from "../policy.ts";
import { type ChatRoom, listedRoomsMax } from "../schema.ts";
import type { ChatRoomsTable, ChatTables } from "../tables.ts";
import { directRoomIdsOf, memberRows, partnersIn } from "./members.ts";

/** A step of any slice. */
export type AnyStep = Omit<Step<never>, "tx"> & { readonly tx: Database };

type NewRoom = Pick<ChatRoomsTable, "course_id" | "kind"> &
  Partial<Pick<ChatRoomsTable, "id" | "name" | "group_id">>;

export async function insertRoom(
  { tx, now, newId }: Pick<AnyStep, "tx" | "now" | "newId">,
  given: NewRoom,
): Promise<ChatRoomsTable> {
  const db = tablesOf<ChatTables>(tx);
  const room = {
    id: newId(),
    name: "",
    group_id: null,
    ...given,
    created_at: now,
    closed_at: null,
    removed_at: null,
  };
  await db.insertInto("chat_rooms").values(room).execute();
  await db
    .insertInto("chat_counters")
    .values({ course_id: room.course_id, room_id: room.id, last_seq: 0 })
    .execute();
  return room;
}

export function findRoom(database: Database, roomId: string): Promise<ChatRoomsTable | undefined> {
  return tablesOf<ChatTables>(database)
    .selectFrom("chat_rooms")
    .selectAll()
    .where("id", "=", roomId)
    .executeTakeFirst();
}

/** A query for a course's rooms of one kind, the oldest first. */
export function selectRooms(database: Database, courseId: string, kind: ChatRoomsTable["kind"]) {
  return tablesOf<ChatTables>(database)
    .selectFrom("chat_rooms")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("kind", "=", kind)
    .where("removed_at", "is", null)
    .orderBy("id");
}

/** The rooms in the visitor's list: those of the course, then of groups, then direct conversations. */
export async function listedRooms(database: Database, visitor: Visitor): Promise<ChatRoomsTable[]> {
  const { courseId, actor } = visitor;
  const directIds = seesPrivateRows(actor)
    ? (await directRoomIdsOf(database, courseId, personIdOf(actor))).slice(0, listedRoomsMax)
    : [];
  const direct = selectRooms(database, courseId, "direct").where("id", "in", directIds);
  const open = await roomsOpenTo(database, visitor, [
    ...(await selectRooms(database, courseId, "course").execute()),
    ...(await selectRooms(database, courseId, "group").execute()),
    ...(directIds.length === 0 ? [] : await direct.execute()),
  ]);
  return [...Map.groupBy(open, ({ kind }) => kind).values()].flatMap((rooms) =>
    rooms.slice(0, listedRoomsMax),
  );
}

/** Looks up what these rooms are called for the actor. */
export async function roomNames(
  database: Database,
  actor: Actor,
  rooms: readonly ChatRoomsTable[],
): Promise<(room: ChatRoomsTable) => string> {
  const groups = await groupsByIds(
    database,
    rooms.flatMap((room) => room.group_id ?? []),
  );
  const directIds = rooms.filter(({ kind }) => kind === "direct").map(({ id }) => id);
  const partners = await partnersIn(database, directIds, personIdOf(actor));
  const nameOf = await namesOf(database, partners.values());
  return (room) => {
    const partnerId = partners.get(room.id);
    if (room.kind === "direct") return (partnerId && nameOf(partnerId)) || "Former member";
    return room.name || (lookUp(groups, room.group_id)?.name ?? "Former group");
  };
}

/** Rooms of one course, for the API. */
export async function shownRooms(
  database: Database,
  { actor, courseId }: Omit<Visitor, "access">,
  rooms: readonly ChatRoomsTable[],
): Promise<ChatRoom[]> {
  const nameOf = await roomNames(database, actor, rooms);
  const own = await memberRows(database, {
    courseId,
    personId: ownIdOf(actor),
    roomIds: rooms.map(({ id }) => id),
  });
  return rooms.map((room) => ({
    roomId: room.id,
    courseId,
    kind: room.kind,
    name: nameOf(room),
    groupId: room.group_id,
    isClosed: room.closed_at !== null,
    isMuted: own.get(room.id)?.is_muted === true,
  }));
}

/** The actor's person id. For Lyceum itself it's empty, which matches no rows. */
export function personIdOf(actor: Actor): string {
  return actor.kind === "person" ? actor.personId : "";
}
