/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    guide: {
      path: "/guide",
      place: "study",
      order: 15,
      shownTo: "participants",
      needs: ["materials", "quizzes"],
    },
    practice: { path: "/practice", place: "study", order: 20, shownTo: "participants" },
    practiceRules: {
      path: "/practice/setup",
      place: "study",
      under: "practice",
      order: 25,
      shownTo: "staff",
    },
  },
  pages: { goals: { path: "/goals", shownTo: "everyone" } },
  copyChoices: { practice: { order: 36, isDefault: true } },
};
