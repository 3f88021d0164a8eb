/** The one person in a course who is told when a student may be in distress. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { courseStaff, membersOfCourse } from "#slices/courses/api.ts";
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
