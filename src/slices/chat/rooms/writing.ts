/** Whether people can write in a room now. Being in it is up to the policy. */

import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Audience, mutedMessage } from "#kernel/access/posting.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { roleOf, rolesIn, staffRoles } from "#slices/courses/api.ts";
import type { DirectMessages } from "../schema.ts";
import type { ChatRoomsTable, ChatTables } from "../tables.ts";
import { partnersIn } from "./members.ts";

export const writingRefusals = { room_closed: "failed_precondition" } as const;

export async function directMessagesRule(database: Database): Promise<DirectMessages> {
  const row = await tablesOf<ChatTables>(database)
    .selectFrom("chat_settings")
    .select("direct_messages")
    .where("id", "=", "school")
    .executeTakeFirst();
  return row?.direct_messages ?? "with_staff";
}

/** The roles that someone with this role can write to directly. */
export function rolesInReach(rule: DirectMessages, role: CourseRole | undefined): readonly CourseRole[] {
  if (rule === "off" || role === undefined || role === "observer") return [];
  return rule === "with_staff" && role === "student" ? staffRoles : [...staffRoles, "student"];
}

/** Whether someone can reach another person of the course directly. If they are blocked, they aren't told so. */
export async function canWriteDirectly(
  database: Database,
  courseId: string,
  [one, other]: readonly [string, string],
): Promise<boolean> {
  const roles = await rolesIn(database, courseId, [one, other]);
  const reach = rolesInReach(await directMessagesRule(database), roles.get(one));
  const isInReach = one !== other && reach.some((role) => role === roles.get(other));
  return isInReach && !(await hasBlocked(database, other, one));
}

/** Whether the first person has blocked the second. */
export async function hasBlocked(database: Database, personId: string, otherId: string): Promise<boolean> {
  const row = await tablesOf<ChatTables>(database)
    .selectFrom("chat_blocks")
    .select("id")
    .where("person_id", "=", personId)
    .where("blocked_id", "=", otherId)
    .executeTakeFirst();
  return row !== undefined;
}

/** The ids of the students whom staff have muted. A mute has no effect on someone who teaches the course by now. */
export async function mutedAmong(
  database: Database,
  courseId: string,
  personIds: readonly string[],
): Promise<string[]> {
  const rows = await tablesOf<ChatTables>(database)
    .selectFrom("chat_muted_students")
    .select("person_id")
    .where("course_id", "=", courseId)
    .where("person_id", "in", personIds)
    .execute();
  const ids = rows.map((row) => row.person_id);
  if (ids.length === 0) return [];
  const roles = await rolesIn(database, courseId, ids);
  return ids.filter((id) => roles.get(id) === "student");
}

/** The same for one person. Without a course, whether they're muted in any. */
export async function isMutedStudent(
  database: Database,
  courseId: string | null,
  personId: string,
): Promise<boolean> {
  if (courseId !== null) return (await mutedAmong(database, courseId, [personId])).length > 0;
  const mutes = await tablesOf<ChatTables>(database)
    .selectFrom("chat_muted_students")
    .select("course_id")
    .where("person_id", "=", personId)
    .execute();
  for (const mute of mutes) if (await isMutedStudent(database, mute.course_id, personId)) return true;
  return false;
}

/** A muted student must still be able to ask staff why. `limitFlood` counts all messages. */
export async function audienceOf(
  database: Database,
  room: ChatRoomsTable,
  personId: string,
): Promise<Audience> {
  if (room.kind !== "direct") return "live";
  const partner = (await partnersIn(database, [room.id], personId)).get(room.id);
  if (partner === undefined) return "none";
  return (await roleOf(database, room.course_id, partner)) === "student" ? "private" : "none";
}

/** Why the person can only read the room, as a sentence, or null. */
export async function whyReadOnly(
  database: Database,
  room: ChatRoomsTable,
  personId: string,
): Promise<string | null> {
  const isMuted = await isMutedStudent(database, room.course_id, personId);
  if (isMuted && (await audienceOf(database, room, personId)) !== "none") return mutedMessage;
  return whyClosed(database, room, personId);
}

async function whyClosed(database: Database, room: ChatRoomsTable, personId: string): Promise<string | null> {
  if (room.closed_at !== null) return "This chat is closed. You can still read it.";
  if (room.kind !== "direct") return null;
  const partner = (await partnersIn(database, [room.id], personId)).get(room.id);
  if (partner !== undefined && (await hasBlocked(database, personId, partner)))
    return "You've blocked this person. Unblock them to write again.";
  if (partner === undefined || !(await canWriteDirectly(database, room.course_id, [personId, partner])))
    return "You can no longer write to this person here.";
  return null;
}

export async function requireWritable(
  database: Database,
  room: ChatRoomsTable,
  personId: string,
): Promise<void> {
  const reason = await whyClosed(database, room, personId);
  if (reason !== null) throw new Refusal("room_closed", reason);
}
