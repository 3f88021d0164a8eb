/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  notifications: { items_generated: { icon: "task", role: "teacher" } },
  copyChoices: { items: { order: 33, isDefault: true } },
};
