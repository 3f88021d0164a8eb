/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: {
    practice: { path: "/practice", place: "study", order: 20, shownTo: "participants" },
    practiceRules: { path: "/practice/setup", place: "study", order: 25, shownTo: "staff" },
  },
  pages: { goals: { path: "/goals", shownTo: "everyone" } },
  copyChoices: { practice: { order: 36, isDefault: true } },
};
