import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { assignmentUpdated } from "../events.ts";
import { Attachment, attachmentsMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { attachmentIdField, isStaffOfAttachment } from "./attachment-policy.ts";
import { attachmentOf, attachmentsOf, attachmentVersions, requireAttachmentVersion } from "./attachments.ts";

/** Hides the file from students. It is kept, so that you can restore it. */
export const removeAssignmentAttachment = operation({
  name: "assignments.removeAssignmentAttachment",
  summary: "Removes a file from an assignment's description, or restores it.",
  kind: "command",
  input: z.strictObject({
    attachmentId: attachmentIdField,
    version: versionField("the file"),
    restore: z.boolean().default(false).meta({ description: "Restores a removed file instead." }),
  }),
  output: Attachment,
  policy: isStaffOfAttachment,
  refusals: {
    stale_version: "conflict",
    attachment_removed: "failed_precondition",
    too_many_attachments: "failed_precondition",
  },
  async handle({ input, found: { row }, tx, now, emit }) {
    const { assignment_id: assignmentId, course_id: courseId } = row;
    if (input.restore) {
      requireAttachmentVersion({ ...row, removed_at: null }, input.version);
      const others = (await attachmentsOf(tx, assignmentId)).filter(
        ({ attachmentId }) => attachmentId !== row.id,
      );
      if (others.length >= attachmentsMax)
        throw new Refusal("too_many_attachments", `A description can have at most ${attachmentsMax} files.`);
    } else requireAttachmentVersion(row, input.version);
    await tx
      .updateTable("assignment_attachments")
      .set({ removed_at: input.restore ? null : now })
      .where("id", "=", row.id)
      .execute();
    emit(assignmentUpdated, { assignmentId, courseId });
    return attachmentOf(await attachmentVersions.get(tx, { attachment_id: row.id, version: row.version }));
  },
});
