/** Where packages are shown, and who sees them. */
import { activitySubject } from "#slices/activities/api.ts";

export const packageSubject = activitySubject(
  "scorm_package",
  ({ courseId, id }) => `/courses/${courseId}/scorm/${id}`,
);
