import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, requireStorage, versionField } from "#slices/courses/api.ts";
import { assignmentUpdated } from "../events.ts";
import { Attachment } from "../schema.ts";
import { operation } from "../tables.ts";
import { attachmentIdField, isStaffOfAttachment } from "./attachment-policy.ts";
import {
  attachmentOf,
  attachmentRefusals,
  attachmentRule,
  attachmentVersions,
  requireAttachmentVersion,
} from "./attachments.ts";

/** Adds a new version of the file. Students get this one from now on. Earlier versions can still be downloaded. */
export const replaceAssignmentAttachment = operation({
  name: "assignments.replaceAssignmentAttachment",
  summary: "Replaces a file of an assignment's description with a new version.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({
    attachmentId: attachmentIdField,
    version: versionField("the file"),
    uploadId: uploadIdField,
  }),
  output: Attachment,
  policy: isStaffOfAttachment,
  refusals: {
    ...attachmentRefusals,
    stale_version: "conflict",
    attachment_removed: "failed_precondition",
  },
  async prepare({ blob, services }) {
    await requireAttachable({ blob, services }, attachmentRule);
  },
  async handle({ input, found: { courseId, row }, actor, tx, now, emit, blob, blobs, slices }) {
    await requireStorage({ tx, slices }, courseId, uploadOf({ blob }).bytes);
    requireAttachmentVersion(row, input.version);
    const assignmentId = row.assignment_id;
    const version = row.version + 1;
    await tx.updateTable("assignment_attachments").set({ version }).where("id", "=", row.id).execute();
    emit(assignmentUpdated, { assignmentId, courseId });
    const added = { attachment_id: row.id, version, added_by: changedBy(actor), added_at: now };
    return attachmentOf(await attachmentVersions.add({ tx, blob, blobs }, added));
  },
});
