/** Where games are shown, and who sees them. */
import { activitySubject } from "#slices/activities/api.ts";

export const gameSubject = activitySubject(
  "game",
  ({ courseId, id }) => `/courses/${courseId}/quizzes/games/${id}`,
);
