/** Who to notify about submissions and extensions. */
import { type Database, tablesOf } from "#engines/store/port.ts";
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
  const row = await tablesOf<AssignmentsTables>(database)
    .selectFrom("assignment_extensions")
    .innerJoin("assignments", "assignments.id", "assignment_extensions.assignment_id")
    .select(["owner_key as ownerKey", "group_set_id as groupSetId", "published"])
    .where("assignment_extensions.id", "=", extensionId)
    .executeTakeFirst();
  // No one hears about a draft. Once it is published, the date is shown with it.
  if (row === undefined || row.published === false) return [];
  return row.groupSetId === null ? [row.ownerKey] : membersOfGroup(database, row.ownerKey);
}
