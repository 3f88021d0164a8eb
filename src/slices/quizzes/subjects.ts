/** Where quizzes are shown, and who sees them. */
import { activitySubject } from "#slices/activities/api.ts";

export const quizSubject = activitySubject(
  "quiz",
  ({ courseId, id }) => `/courses/${courseId}/quizzes/${id}`,
);
