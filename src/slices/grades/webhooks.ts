/** What webhooks can be told. */

import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { activityGradeChanged } from "#slices/activities/api.ts";
import { activityGradesHidden, activityGradesReleased } from "#slices/grading/api.ts";
import { cellChanged } from "./events.ts";
import { getGradebook } from "./get-gradebook.ts";
import { getStudentGrades } from "./get-student-grades.ts";

export const gradesWebhooks = [
  offerToWebhooks({
    events: [cellChanged],
    fields: ["courseId", "columnId", "studentId"],
    read: getStudentGrades,
  }),
  offerToWebhooks({
    events: [activityGradeChanged],
    fields: ["courseId", "activityId", "studentId"],
    read: getStudentGrades,
  }),
  offerToWebhooks({
    events: [activityGradesReleased, activityGradesHidden],
    fields: ["courseId", "activityId"],
    read: getGradebook,
  }),
];
