/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: { tutor: { path: "/tutor", order: 35, shownTo: "participants" } },
};
