/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { cellChanged } from "./events.ts";
import { getStudentGrades } from "./get-student-grades.ts";

export const gradesWebhooks = offerToWebhooks({
  events: [cellChanged],
  fields: ["courseId", "columnId", "studentId"],
  read: getStudentGrades,
});
