/** Whether people can write in a room now. Being in it is up to the policy. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type CourseRole, rolesIn, staffRoles } from "#slices/courses/api.ts";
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

/** Whether two people of a course can write to each other directly. */
export async function canWriteDirectly(
  database: Database,
  courseId: string,
  [one, other]: readonly [string, string],
): Promise<boolean> {
  const roles = await rolesIn(database, courseId, [one, other]);
  const reach = rolesInReach(await directMessagesRule(database), roles.get(one));
  return one !== other && reach.some((role) => role === roles.get(other));
}

/** Why the person can only read the room, as a sentence, or null. */
export async function whyReadOnly(
  database: Database,
  room: ChatRoomsTable,
  personId: string,
): Promise<string | null> {
  if (room.closed_at !== null) return "This chat is closed. You can still read it.";
  if (room.kind !== "direct") return null;
  const partner = (await partnersIn(database, [room.id], personId)).get(room.id);
  if (partner !== undefined && (await canWriteDirectly(database, room.course_id, [personId, partner])))
    return null;
  return "You can no longer write to this person here.";
}

export async function requireWritable(
  database: Database,
  room: ChatRoomsTable,
  personId: string,
): Promise<void> {
  const reason = await whyReadOnly(database, room, personId);
  if (reason !== null) throw new Refusal("room_closed", reason);
}
