/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  copyChoices: { items: { order: 33, isDefault: true } },
};
