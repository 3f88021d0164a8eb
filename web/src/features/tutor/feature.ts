/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { tutorRules: { path: "/tutor-rules", shownTo: "admins" } },
  tabs: {
    tutor: { path: "/tutor", place: "study", order: 10, shownTo: "participants" },
    tutorAnswers: {
      path: "/tutor/answers",
      place: "study",
      under: "tutor",
      order: 60,
      shownTo: "participants",
      needs: ["course_answers"],
    },
    tutorInsights: { path: "/tutor/insights", place: "study", under: "tutor", order: 70, shownTo: "staff" },
    tutorRules: { path: "/tutor/rules", place: "study", under: "tutor", order: 80, shownTo: "managers" },
  },
  things: { course_answer: { icon: "tutor", searchOrder: 60 } },
  copyChoices: { tutor: { order: 35, isDefault: true } },
};
