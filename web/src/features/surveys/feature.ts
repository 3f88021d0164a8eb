/** What this feature adds to shared pages. Surveys have no tab: they're listed with quizzes. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  things: { survey: { icon: "poll" } },
  notifications: { survey_published: { icon: "poll", role: "student" } },
};
