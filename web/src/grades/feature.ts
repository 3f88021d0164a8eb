/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: { grades: { path: "/grades", order: 70, shownTo: "participants" } },
  news: { grade: { tone: "good" } },
};
