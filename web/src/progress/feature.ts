/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: { progress: { path: "/progress", order: 80, shownTo: "participants" } },
};
