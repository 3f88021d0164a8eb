/** Who work belongs to: a student, or the student's group if groups submit. */
import type { Kysely } from "kysely";
import { groupIn, membersOfGroup } from "#slices/courses/api.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";

export interface Owner {
  /** The key of drafts and extensions: the student's id, or the group's. */
  readonly key: string;
  readonly groupId: string | null;
  /** Everyone the work counts for. */
  readonly memberIds: readonly string[];
  /** Groups submit, but this student isn't in one. */
  readonly lacksGroup: boolean;
}

/** The owner of what `personId` does for `assignment`. */
export async function ownerOf(
  db: Kysely<AssignmentsTables>,
  { group_set_id }: Pick<AssignmentsTable, "group_set_id">,
  personId: string,
): Promise<Owner> {
  const alone = { key: personId, groupId: null, memberIds: [personId] };
  if (group_set_id === null) return { ...alone, lacksGroup: false };
  const group = await groupIn(db, group_set_id, personId);
  if (group === null) return { ...alone, lacksGroup: true };
  const { groupId } = group;
  const memberIds = await membersOfGroup(db, groupId);
  return { key: groupId, groupId, memberIds, lacksGroup: false };
}

/** The submission of this owner, if any. */
export async function submissionOf(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
  { key, groupId }: Owner,
): Promise<SubmissionsTable | undefined> {
  const select = db.selectFrom("submissions").selectAll().where("assignment_id", "=", assignmentId);
  return groupId === null
    ? select.where("student_id", "=", key).where("group_id", "is", null).executeTakeFirst()
    : select.where("group_id", "=", groupId).executeTakeFirst();
}

/** Whether `personId` had a part in any attempt of this group's submission. They may see those attempts, and never grade it. */
export async function hadPartIn(
  db: Kysely<AssignmentsTables>,
  submissionId: string,
  personId: string,
): Promise<boolean> {
  const row = await db
    .selectFrom("submission_members")
    .select("student_id")
    .where("submission_id", "=", submissionId)
    .where("student_id", "=", personId)
    .limit(1)
    .executeTakeFirst();
  return row !== undefined;
}
