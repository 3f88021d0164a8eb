import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { uploadIdField } from "#kernel/files/held-blobs.ts";
import { assignmentUpdated } from "../events.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { Attachment, assignmentIdField, attachmentsMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { addAttachment, attachmentRefusals, attachmentRule, attachmentsOf } from "./attachments.ts";

/** Adds a file that students get with the instructions. */
export const addAssignmentAttachment = operation({
  name: "assignments.addAssignmentAttachment",
  summary: "Adds a file to an assignment's description.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField, uploadId: uploadIdField }),
  output: Attachment,
  policy: isStaffOfAssignment,
  refusals: { ...attachmentRefusals, too_many_attachments: "failed_precondition" },
  async prepare({ blob, services }) {
    await requireAttachable({ blob, services }, attachmentRule);
  },
  async handle(context) {
    const { tx, emit } = context;
    const { id: assignmentId, course_id: courseId } = context.found.row;
    if ((await attachmentsOf(tx, assignmentId)).length >= attachmentsMax)
      throw new Refusal(
        "too_many_attachments",
        `A description can have at most ${attachmentsMax} files. Remove one, or combine several into a ZIP file.`,
      );
    emit(assignmentUpdated, { assignmentId, courseId });
    return addAttachment(context, courseId, assignmentId);
  },
});
