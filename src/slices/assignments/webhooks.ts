/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { getAssignment } from "./assignment/get-assignment.ts";
import {
  assignmentPublished,
  assignmentUpdated,
  gradeChanged,
  gradeReleased,
  submissionReceived,
} from "./events.ts";
import { getSubmission } from "./submissions/get-submission.ts";

export const assignmentsWebhooks = [
  offerToWebhooks({
    events: [assignmentPublished, assignmentUpdated],
    fields: ["courseId", "assignmentId"],
    read: getAssignment,
  }),
  // Without the student, whom graders may not be allowed to know.
  offerToWebhooks({
    events: [submissionReceived, gradeReleased, gradeChanged],
    fields: ["courseId", "assignmentId", "submissionId"],
    read: getSubmission,
  }),
];
