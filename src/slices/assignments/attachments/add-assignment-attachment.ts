import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, requireStorage } from "#slices/courses/api.ts";
import { assignmentUpdated } from "../events.ts";
import { teachesAssignment } from "../policy.ts";
import { Attachment, assignmentIdField, attachmentsMax } from "../schema.ts";
import { operation } from "../tables.ts";
import {
  attachmentOf,
  attachmentRefusals,
  attachmentRule,
  attachmentsOf,
  attachmentVersions,
} from "./attachments.ts";

/** Adds a file that students get with the instructions. */
export const addAssignmentAttachment = operation({
  name: "assignments.addAssignmentAttachment",
  summary: "Adds a file to an assignment's description.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField, uploadId: uploadIdField }),
  output: Attachment,
  policy: teachesAssignment,
  refusals: { ...attachmentRefusals, too_many_attachments: "failed_precondition" },
  async prepare({ blob, services }) {
    await requireAttachable({ blob, services }, attachmentRule);
  },
  async handle({ found: { courseId, row: assignment }, actor, tx, now, newId, emit, blob, blobs, slices }) {
    await requireStorage({ tx, slices }, courseId, uploadOf({ blob }).bytes);
    const assignmentId = assignment.id;
    if ((await attachmentsOf(tx, assignmentId)).length >= attachmentsMax)
      throw new Refusal(
        "too_many_attachments",
        `A description can have at most ${attachmentsMax} files. Remove one, or combine several into a ZIP file.`,
      );
    const id = newId();
    await tx
      .insertInto("assignment_attachments")
      .values({ id, course_id: courseId, assignment_id: assignmentId, version: 1, removed_at: null })
      .execute();
    emit(assignmentUpdated, { assignmentId, courseId });
    const added = { attachment_id: id, version: 1, added_by: changedBy(actor), added_at: now };
    return attachmentOf(await attachmentVersions.add({ tx, blob, blobs }, added));
  },
});
