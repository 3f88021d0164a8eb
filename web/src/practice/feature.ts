/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  copyChoices: { practice: { order: 36, isDefault: true } },
};
