/** Who to notify about submissions and extensions. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { activitiesByIds, selectExtensions } from "#slices/activities/api.ts";
import { membersOfGroup } from "#slices/courses/api.ts";
import type { AssignmentsTables } from "../tables.ts";

/** Everyone this attempt counts for: the student, or everyone in the group when it came in. */
export async function peopleOfAttempt(
  database: Database,
  { submissionId, attempt }: { readonly submissionId: string; readonly attempt: number },
): Promise<readonly string[]> {
  const db = tablesOf<AssignmentsTables>(database);
  const members = await db
    .selectFrom("submission_members")
    .select("student_id")
    .where("submission_id", "=", submissionId)
    .where("attempt", "=", attempt)
    .execute();
  if (members.length > 0) return members.map((row) => row.student_id);
  const work = await db
    .selectFrom("submissions")
    .select("student_id")
    .where("id", "=", submissionId)
    .executeTakeFirst();
  return work === undefined ? [] : [work.student_id];
}

/** The student with the extension, or the group's current members. No one if it was revoked. */
export async function peopleOfExtension(database: Database, extensionId: string): Promise<readonly string[]> {
  const row = await selectExtensions(database).where("id", "=", extensionId).executeTakeFirst();
  const [assignment] = await activitiesByIds(database, row === undefined ? [] : [row.scope_id]);
  // No one hears about a draft. Once it is published, the date is shown with it.
  if (row === undefined || assignment?.published !== true) return [];
  return assignment.group_set_id === null ? [row.owner_id] : membersOfGroup(database, row.owner_id);
}
