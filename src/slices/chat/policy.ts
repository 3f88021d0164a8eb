/** Who is in a room. Reads, topics, files, notifications, search and moderation all ask `roomsOpenTo`. */

import type { CourseAccess } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { withReasons } from "#kernel/access/explain-policy.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { seesPrivateRows } from "#kernel/access/view.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import {
  allow,
  allowIf,
  both,
  type Decision,
  denyNotFound,
  isPerson,
  type Policy,
} from "#kernel/declare/policy.ts";
import type { InCourse } from "#slices/courses/api.ts";
import {
  coursePolicy,
  courseRow,
  type FoundRow,
  groupsOfPerson,
  loadAccessByCourse,
  loadAssigned,
  membersOfGroup,
  notAssignedTo,
  only,
  takesPart,
  teaches,
  visibleStudents,
} from "#slices/courses/api.ts";
import { findMessage, type StoredMessage } from "./messages/message-store.ts";
import { directRoomIdsOf, memberRows } from "./rooms/members.ts";
import type { ChatRoomsTable, ChatTables } from "./tables.ts";

export type InRoom = FoundRow<ChatRoomsTable>;

/** Someone in a course. */
export interface Visitor {
  readonly actor: Actor;
  readonly courseId: string;
  readonly access: CourseAccess;
}

/** Those of a course's rooms that the visitor is in. */
export async function roomsOpenTo(
  database: Database,
  { actor, courseId, access }: Visitor,
  rooms: readonly ChatRoomsTable[],
): Promise<ChatRoomsTable[]> {
  if (!takesPart(access)) return [];
  const personId = actor.kind === "person" ? actor.personId : "";
  const isStaff = teaches(access);
  const needsGroups = !isStaff && rooms.some((room) => room.group_id !== null);
  const groups = needsGroups ? await groupsOfPerson(database, courseId, personId) : [];
  const needsDirect = seesPrivateRows(actor) && rooms.some(({ kind }) => kind === "direct");
  const direct = new Set(needsDirect ? await directRoomIdsOf(database, courseId, personId) : []);
  const embedded = rooms.filter(({ kind }) => kind === "embedded").map(({ id }) => id);
  const own = await memberRows(evenInView(database), { courseId, personId, roomIds: embedded });
  const hidden = embedded.length === 0 ? [] : await notAssignedTo({ database, actor }, [courseId]);
  const ofOtherSections = await roomsOfOtherSections(database, { courseId, access }, rooms);
  return rooms.filter((room) => {
    if (ofOtherSections.includes(room)) return false;
    if (room.removed_at !== null || hidden.includes(room.id) || own.get(room.id)?.is_banned === true)
      return false;
    if (room.kind === "direct") return direct.has(room.id);
    return isStaff || room.group_id === null || groups.some(({ groupId }) => groupId === room.group_id);
  });
}

/** For a limited assistant, the rooms of groups and classes that have none of their students. */
async function roomsOfOtherSections(database: Database, found: InCourse, rooms: readonly ChatRoomsTable[]) {
  const own = await visibleStudents(database, found);
  if (own === undefined) return [];
  const assigned = await loadAssigned(database, [found.courseId], [...own]);
  return gather(rooms, async (room) => {
    const members = room.group_id === null ? [...own] : await membersOfGroup(database, room.group_id);
    const isForSome = room.group_id !== null || assigned.ids.has(room.id);
    return isForSome && !members.some((id) => own.has(id) && assigned.isFor(room.id, id)) ? [room] : [];
  });
}

/** Those of the rooms that the actor is in, in any course. */
export async function roomsSeenBy(
  database: Database,
  actor: Actor,
  roomIds: readonly string[],
): Promise<ChatRoomsTable[]> {
  if (roomIds.length === 0) return [];
  const rooms = await tablesOf<ChatTables>(database)
    .selectFrom("chat_rooms")
    .selectAll()
    .where("id", "in", [...new Set(roomIds)])
    .execute();
  const byCourse = Map.groupBy(rooms, (room) => room.course_id);
  const seen: ChatRoomsTable[] = [];
  for (const [courseId, access] of await loadAccessByCourse(database, actor, byCourse.keys()))
    seen.push(...(await roomsOpenTo(database, { actor, courseId, access }, byCourse.get(courseId) ?? [])));
  return seen;
}

export const chatsInCourse = coursePolicy(
  "takes or teaches the course",
  only(takesPart, "Only students and instructors of the course can use its chat."),
);

const roomRows = courseRow<ChatTables>()({ table: "chat_rooms", noun: "chat room", idField: "roomId" });

export const isInRoom = roomRows.policy("is in the chat room", async (found, { actor, database }) => {
  const open = await roomsOpenTo(database, { ...found, actor }, [found.row]);
  return open.length > 0 ? allow : denyNotFound("chat room");
});

export const managesRoom: Policy<{ readonly roomId: string }, InRoom> = {
  claim: "teaches the course, and the chat room is for all of it",
  async decide(question) {
    const decision = await isInRoom.decide(question);
    if (!decision.allowed) return decision;
    const { row, access } = decision.found;
    const may = teaches(access) && row.kind === "course";
    return both(
      decision,
      allowIf(may, "Only instructors can do this, and only in rooms for the whole course."),
    );
  },
};

/** A policy for one message that people can still read. */
function messagePolicy(
  claim: string,
  rule: (message: StoredMessage, actor: Actor) => Decision,
): Policy<{ readonly roomId: string; readonly messageId: string }, InRoom & { message: StoredMessage }> {
  return {
    claim,
    async decide(question) {
      const inRoom = await isInRoom.decide(question);
      if (!inRoom.allowed) return inRoom;
      const message = await findMessage(question.database, inRoom.found.row, question.input.messageId);
      if (message?.state !== "shown") return withReasons(denyNotFound("message"), inRoom);
      return both({ ...inRoom, found: { ...inRoom.found, message } }, rule(message, question.actor));
    },
  };
}

export const seesMessage = messagePolicy("is in the chat room with the message", () => allow);

export const wroteMessage = messagePolicy("is in the chat room, and wrote the message", (message, actor) =>
  allowIf(isPerson(actor, message.author_id), "You can only change your own messages."),
);
