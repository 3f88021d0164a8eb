/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    grades: { path: "/grades", place: "grades", order: 10, shownTo: "participants", needs: ["grades"] },
  },
  news: { grade: { tone: "good" } },
};
