/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { moderation: { path: "/moderation", place: "discuss", order: 80, shownTo: "staff" } },
  things: { moderation_case: { icon: "warn" } },
  notifications: {
    review_requested: { icon: "warn", role: "teacher" },
    support_requested: { icon: "people", role: "teacher" },
  },
};
