/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    practice: { path: "/practice", place: "study", order: 15, shownTo: "participants" },
    guide: { path: "/guide", place: "study", order: 20, shownTo: "staff" },
    practiceRules: {
      path: "/practice/setup",
      place: "study",
      under: "guide",
      order: 25,
      shownTo: "staff",
    },
  },
  pages: { goals: { path: "/goals", shownTo: "everyone" } },
  copyChoices: { practice: { order: 36, isDefault: true } },
};
