/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { "question-bank": { path: "/question-bank", place: "work", order: 15, shownTo: "staff" } },
  workNotices: {
    keysToReview: { load: async () => (await import("./bank/list-keys-to-review.tsx")).KeysToReview },
  },
  notifications: { items_generated: { icon: "task", role: "teacher" } },
  copyChoices: { question_bank: { order: 33, isDefault: true } },
};
