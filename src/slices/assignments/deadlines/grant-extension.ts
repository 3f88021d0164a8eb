import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy, groupsByIds, idField, nextVersion } from "#slices/courses/api.ts";
import { dueAtField, untilAtField } from "../assignment/settings-schema.ts";
import { extensionGranted } from "../events.ts";
import { teachesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { studentsOf } from "../submissions/work-states.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { type AssignmentDates, datesGained } from "./dates.ts";
import { Extension, extensionReasonField, extraAttemptsMax } from "./extension-schema.ts";
import { loadDeadline } from "./extensions.ts";
import { extensionsAsSeen } from "./list-extensions.ts";

/**
 * Gives a student, or a group if groups submit, a later date or more attempts. Replaces an earlier extension. The
 * student sees the dates, but not the reason.
 */
export const grantExtension = operation({
  name: "assignments.grantExtension",
  summary: "Gives a student or group a later date or more attempts.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    studentId: idField("the student, unless groups submit together").optional(),
    groupId: idField("the group, if groups submit together").optional(),
    dueAt: dueAtField.default(null).meta({ description: "Their due date. Null for the assignment's." }),
    untilAt: untilAtField.default(null).meta({
      description: "Their closing date. Null for the assignment's, but never before their due date.",
    }),
    extraAttempts: z.int().min(0).max(extraAttemptsMax).default(0).meta({
      description: "The number of extra attempts. They can be used even after a grade was released.",
    }),
    reason: extensionReasonField.default(""),
    version: z.int().min(0).default(0).meta({
      description: "The version of their current extension. 0 if they have none.",
    }),
  }),
  output: Extension,
  policy: teachesAssignment,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row: assignment }, actor, tx, now, newId, emit }) {
    const ownerKey = await requireOwner(tx, assignment, input);
    const { assignedDates, extension: before } = await loadDeadline(tx, assignment, ownerKey);
    requireNotEarlier(assignedDates, input);
    const given = { ...datesGained(assignedDates, input), extraAttempts: input.extraAttempts };
    if (given.dueAt === null && given.untilAt === null && given.extraAttempts === 0)
      throw invalidField("dueAt", "This extension changes nothing. Choose a later date or more attempts.");
    if ((before?.version ?? 0) !== input.version)
      throw new Refusal(
        "stale_version",
        "Someone else changed this extension in the meantime. Nothing was saved. Check the latest version, then try again.",
      );
    const changes = {
      due_at: given.dueAt,
      until_at: given.untilAt,
      extra_attempts: given.extraAttempts,
      reason: input.reason,
      ...nextVersion(input, changedBy(actor), now),
    };
    const place = { course_id: assignment.course_id, assignment_id: assignment.id, owner_key: ownerKey };
    const row = { id: before?.id ?? newId(), ...place, ...changes };
    if (before === undefined) await tx.insertInto("assignment_extensions").values(row).execute();
    else await tx.updateTable("assignment_extensions").set(changes).where("id", "=", row.id).execute();
    emit(extensionGranted, {
      assignmentId: assignment.id,
      courseId: assignment.course_id,
      extensionId: row.id,
    });
    const [extension] = await extensionsAsSeen(tx, assignment, [row]);
    return present(extension, "one row makes one extension");
  },
});

/** An extension only adds time. A date before everyone's would have no effect. */
function requireNotEarlier(
  everybodys: AssignmentDates,
  own: { readonly dueAt: number | null; readonly untilAt: number | null },
): void {
  for (const field of ["dueAt", "untilAt"] as const) {
    const [date, given] = [everybodys[field], own[field]];
    if (given !== null && (date === null || given < date))
      throw invalidField(
        field,
        date === null
          ? "The assignment has no such date, so this would give them less time. Leave it empty."
          : "This is earlier than the assignment's date. An extension can only give more time.",
      );
  }
}

/** Who it is for: a student in the course, or a group of the assignment's group set. */
async function requireOwner(
  tx: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  { studentId, groupId }: { readonly studentId?: string | undefined; readonly groupId?: string | undefined },
): Promise<string> {
  if (assignment.group_set_id === null) {
    if (studentId === undefined || groupId !== undefined)
      throw invalidField("studentId", "Students submit individually. Choose a student.");
    if (!(await studentsOf(tx, assignment.course_id)).includes(studentId))
      throw invalidField("studentId", "This person isn't a student of the course.");
    return studentId;
  }
  if (groupId === undefined || studentId !== undefined)
    throw invalidField("groupId", "Groups submit together. Choose a group.");
  const group = (await groupsByIds(tx, [groupId])).get(groupId);
  if (group?.groupSetId !== assignment.group_set_id)
    throw invalidField("groupId", "This group doesn't submit work for this assignment.");
  return groupId;
}
