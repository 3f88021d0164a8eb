import type { Kysely } from "kysely";
import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import type { ExtensionRow } from "#slices/activities/api.ts";
import { selectExtensions } from "#slices/activities/api.ts";
import { groupsByIds, isAmong, visibleStudents } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { ownerKeysAmong } from "../submissions/owners.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { datesGained } from "./dates.ts";
import { Extension } from "./extension-schema.ts";
import { loadDeadlines } from "./extensions.ts";

/** Lists the extensions of an assignment, in the order in which they were first granted. */
export const listExtensions = operation({
  name: "assignments.listExtensions",
  summary: "Lists the extensions for an assignment.",
  replacedBy: "activities.listExtensions",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, ...pageFields }),
  output: pageOf(Extension),
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment, courseId, access }, db }) {
    const owners = await ownerKeysAmong(db, assignment, await visibleStudents(db, { courseId, access }));
    const select = selectExtensions(db)
      .where("scope_id", "=", input.assignmentId)
      .where(isAmong("owner_id", owners));
    const page = await pageById(select, input, "oldest first");
    return { ...page, items: await extensionsAsSeen(db, assignment, page.items) };
  },
});

/**
 * The rows of one assignment for the API. They name people even if grading is anonymous, because an extension is given
 * to a person for a personal reason. So nothing that graders see of anonymous work may be linked to them.
 */
export async function extensionsAsSeen(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  rows: readonly ExtensionRow[],
): Promise<Extension[]> {
  const isOfGroups = assignment.group_set_id !== null;
  const owners = rows.map(({ owner_id }) => owner_id);
  const deadlineOf = await loadDeadlines(db, [assignment], owners);
  const groups = await groupsByIds(db, isOfGroups ? owners : []);
  const people = await peopleByIds(db, [
    ...(isOfGroups ? [] : owners),
    ...rows.map(({ updated_by }) => updated_by),
  ]);
  const names = isOfGroups ? groups : people;
  return rows.map((row) => {
    return {
      extensionId: row.id,
      assignmentId: row.scope_id,
      studentId: isOfGroups ? null : row.owner_id,
      groupId: isOfGroups ? row.owner_id : null,
      name: names.get(row.owner_id)?.name ?? "",
      ...datesGained(deadlineOf(assignment, row.owner_id).assignedDates, {
        dueAt: row.due_at,
        untilAt: row.closes_at,
      }),
      extraAttempts: row.extra_attempts,
      reason: row.reason,
      version: row.version,
      updatedBy: { personId: row.updated_by, name: people.get(row.updated_by)?.name ?? "" },
      updatedAt: row.updated_at,
    };
  });
}
