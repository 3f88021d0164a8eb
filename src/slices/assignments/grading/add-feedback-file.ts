import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personField } from "#kernel/declare/person-field.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, requireStorage } from "#slices/courses/api.ts";
import { gradesSubmission } from "../policy.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { feedbackFileOf, feedbackFiles } from "./feedback-files.ts";
import { requireGradable } from "./grade-writer.ts";
import { FeedbackFile, feedbackFilesMax } from "./grading-schema.ts";
import { nameView } from "./pseudonyms.ts";

/** Adds a feedback file, such as annotated work. The student sees it with the released grade. */
export const addFeedbackFile = operation({
  name: "assignments.addFeedbackFile",
  summary: "Returns a file to the student with their submission, such as annotated work.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({
    submissionId: submissionIdField,
    studentId: personField("the student, to make sure that the file goes to the right person").optional(),
    uploadId: uploadIdField,
  }),
  output: FeedbackFile,
  policy: gradesSubmission,
  refusals: {
    withdrawn: "failed_precondition",
    feedback_files_full: "failed_precondition",
    file_empty: "invalid_input",
    course_storage_full: "too_large",
  },
  async handle({ input, found: { row: work }, actor, tx, now, newId, blob, blobs, slices }) {
    const file = uploadOf({ blob });
    if (file.bytes === 0)
      throw new Refusal("file_empty", `${file.fileName} is empty. Save it again, then upload it.`, {
        kind: "invalid_input",
        problems: [{ field: "uploadId", message: "This file is empty." }],
      });
    const names = await nameView(tx, work.assignment_id, [work.student_id]);
    requireGradable(work, { studentId: input.studentId, names });
    await requireStorage({ tx, slices }, work.course_id, file.bytes);
    const row = await feedbackFiles.add(
      { tx, blob, blobs },
      {
        id: newId(),
        submission_id: work.id,
        assignment_id: work.assignment_id,
        course_id: work.course_id,
        added_by: changedBy(actor),
        added_at: now,
      },
      {
        per: ["submission_id"],
        max: feedbackFilesMax,
        code: "feedback_files_full",
        message: `You can return at most ${feedbackFilesMax} files with a submission.`,
      },
    );
    return feedbackFileOf(row);
  },
});
