/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  newWork: {
    survey: {
      order: 30,
      icon: "poll",
      needsWholeCourse: true,
      opens: async () => (await import("./create-survey.tsx")).CreateSurvey,
    },
  },
  things: { survey: { icon: "poll" } },
  notifications: { survey_published: { icon: "poll", role: "student" } },
};
