/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { items: { path: "/items", place: "work", order: 90, shownTo: "staff" } },
  notifications: { items_generated: { icon: "task", role: "teacher" } },
  copyChoices: { items: { order: 33, isDefault: true } },
};
