import { z } from "zod";
import { present } from "#base/assert.ts";
import { tablesOf } from "#engines/store/port.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { ActivityCommand, ExtensionRow } from "#slices/activities/api.ts";
import { gradesOfExtension, requireOwner, saveExtension } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { dueAtField, untilAtField } from "../assignment/settings-schema.ts";
import { extensionGranted } from "../events.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTable, operation } from "../tables.ts";
import type { ExtraTime } from "./dates.ts";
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
  replacedBy: "activities.setExtension",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    studentId: personField("the student, unless groups submit together").optional(),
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
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict" },
  changesGrades: ({ input, found: { courseId }, ...school }) =>
    gradesOfExtension(school, { courseId, activityId: input.assignmentId, ownerId: input.studentId }),
  async handle(context) {
    const {
      input,
      found: { row: assignment },
      tx,
    } = context;
    const row = await grant(context, assignment, await requireOwner(tx, assignment, input), input);
    const [extension] = await extensionsAsSeen(tx, assignment, [row]);
    return present(extension, "one row makes one extension");
  },
});

/** Saves the extension of a student or group, with its event. With a `version`, it must still be the current one. */
export async function grant(
  command: ActivityCommand,
  assignment: AssignmentsTable,
  ownerId: string,
  wish: ExtraTime & { readonly reason: string; readonly version?: number },
): Promise<ExtensionRow> {
  const { assignedDates, extension: before } = await loadDeadline(tablesOf(command.tx), assignment, ownerId);
  requireNotEarlier(assignedDates, wish);
  const { dueAt, untilAt } = datesGained(assignedDates, wish);
  if (dueAt === null && untilAt === null && wish.extraAttempts === 0)
    throw invalidField("dueAt", "This extension changes nothing. Choose a later date or more attempts.");
  if (wish.version !== undefined && (before?.version ?? 0) !== wish.version)
    throw new Refusal(
      "stale_version",
      "Someone else changed this extension in the meantime. Nothing was saved. Check the latest version, then try again.",
    );
  const { id: assignmentId, course_id: courseId } = assignment;
  const row = await saveExtension(
    command,
    { course_id: courseId, scope_id: assignmentId, owner_id: ownerId },
    { due_at: dueAt, closes_at: untilAt, extra_attempts: wish.extraAttempts, reason: wish.reason },
  );
  command.emit(extensionGranted, { assignmentId, courseId, extensionId: row.id });
  return row;
}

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
