/**
 * A group's submission belongs to the sections of one member, its owner, and gets another owner when that one has left. While
 * names are hidden, it stays with the same assistants, because they would otherwise learn that it's from that member's group.
 */
import type { Kysely } from "kysely";
import { gather } from "#kernel/contributions/point.ts";
import { keepSectionsOfWork } from "#slices/courses/api.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";

/** Call it before a group submits, and call what it returns afterward. `earlier` is the group's submission so far. */
export async function watchOwners(
  tx: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  { groupId, memberIds }: { readonly groupId: string | null; readonly memberIds: readonly string[] },
  earlier: Pick<SubmissionsTable, "student_id"> | undefined,
): Promise<() => Promise<void>> {
  if (!assignment.hides_names || groupId === null) return async () => {};
  const owners = tx.selectFrom("submissions").select(["id", "student_id"]);
  const before = await owners
    .where("assignment_id", "=", assignment.id)
    .where("student_id", "in", [...memberIds, ...(earlier === undefined ? [] : [earlier.student_id])])
    .execute();
  return async () => {
    const changes = await gather(before, async ({ id, student_id: from }) => {
      const { student_id: to } = await owners.where("id", "=", id).executeTakeFirstOrThrow();
      return to === from ? [] : [{ from, to }];
    });
    await keepSectionsOfWork(tx, assignment, changes);
  };
}
