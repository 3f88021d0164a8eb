/** Who in a course is told when someone may be in distress. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { courseStaff, membersOfCourse } from "#slices/courses/api.ts";
import { activeAdminIds } from "#slices/identity/api.ts";
import type { ModerationTables } from "./tables.ts";

/** The chosen person while they teach the course, and otherwise its first instructor. Null if no one teaches it. */
export async function supportContactOf(database: Database, courseId: string): Promise<string | null> {
  const chosen = await tablesOf<ModerationTables>(database)
    .selectFrom("moderation_contacts")
    .select("person_id")
    .where("id", "=", courseId)
    .executeTakeFirst();
  const staff = await courseStaff(database, courseId);
  if (chosen !== undefined && staff.includes(chosen.person_id)) return chosen.person_id;
  const first = await membersOfCourse(database, { courseId, roles: ["instructor"], after: "", limit: 1 });
  return first.personIds[0] ?? staff.toSorted()[0] ?? null;
}

/**
 * Who is told instead when the worry is about the contact: another instructor, or else the school's admins. Teaching
 * assistants come last, because they are often the contact's students.
 */
export async function standInsFor(
  database: Database,
  courseId: string,
  contactId: string,
): Promise<string[]> {
  const others = (ids: readonly string[]) => ids.filter((id) => id !== contactId);
  const first = await membersOfCourse(database, { courseId, roles: ["instructor"], after: "", limit: 2 });
  const [instructorId] = others(first.personIds);
  if (instructorId !== undefined) return [instructorId];
  const adminIds = others(await activeAdminIds(database));
  if (adminIds.length > 0) return adminIds;
  return others(await courseStaff(database, courseId))
    .toSorted()
    .slice(0, 1);
}
