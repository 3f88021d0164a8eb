/** Which groups can submit an assignment, and who is in them. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { groupSetById, membersBySet } from "#slices/courses/api.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";

/** Refuses a group set that doesn't exist or belongs to another course. */
export async function requireGroupSet(
  tx: Kysely<AssignmentsTables>,
  courseId: string,
  groupSetId: string | null,
): Promise<void> {
  if (groupSetId === null) return;
  const set = await groupSetById(tx, groupSetId);
  if (set?.courseId !== courseId)
    throw invalidField("groupSetId", "This course doesn't have this group set.");
}

/** Refuses to switch between individual and group work once there are submissions. */
export async function requireNoWorkOfOthers(
  tx: Kysely<AssignmentsTables>,
  before: Pick<AssignmentsTable, "id" | "course_id" | "group_set_id">,
  groupSetId: string | null,
): Promise<void> {
  if (before.group_set_id === groupSetId) return;
  await requireGroupSet(tx, before.course_id, groupSetId);
  const work = await tx
    .selectFrom("submissions")
    .select("id")
    .where("assignment_id", "=", before.id)
    .limit(1)
    .executeTakeFirst();
  if (work !== undefined)
    throw new Refusal(
      "has_submissions",
      "Someone has already submitted, so you can't change whether students or groups submit.",
    );
}

/** Loads the groups that submit these assignments. */
export async function loadOwners(
  db: Kysely<AssignmentsTables>,
  assignments: readonly Pick<AssignmentsTable, "group_set_id">[],
) {
  const groupOf = new Map<string, string>();
  for (const setId of new Set(assignments.flatMap(({ group_set_id }) => group_set_id ?? [])))
    for (const [groupId, members] of await membersBySet(db, setId))
      for (const studentId of members) groupOf.set(`${setId} ${studentId}`, groupId);
  return {
    groupIds: [...new Set(groupOf.values())],
    /** The student's id or, for group work, their group's. Undefined if they have no group. */
    ownerKeyOf: ({ group_set_id }: Pick<AssignmentsTable, "group_set_id">, studentId: string) =>
      group_set_id === null ? studentId : groupOf.get(`${group_set_id} ${studentId}`),
  };
}
