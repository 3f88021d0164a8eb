import { z } from "zod";
import { operation } from "../tables.ts";
import { feedbackFileOf, feedbackFiles } from "./feedback-files.ts";
import { feedbackFileIdField, gradesFeedbackFile } from "./grading-policy.ts";
import { FeedbackFile } from "./grading-schema.ts";

/** Removes a feedback file. */
export const removeFeedbackFile = operation({
  name: "assignments.removeFeedbackFile",
  summary: "Removes a file that was returned with a submission.",
  kind: "command",
  input: z.strictObject({ feedbackFileId: feedbackFileIdField }),
  output: FeedbackFile,
  policy: gradesFeedbackFile,
  async handle({ found: { row }, tx, blobs }) {
    await feedbackFiles.remove({ tx, blobs }, [row]);
    return feedbackFileOf(row);
  },
});
