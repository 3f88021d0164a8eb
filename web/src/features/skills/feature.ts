/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    skills: {
      path: "/skills",
      place: "study",
      under: "guide",
      order: 40,
      shownTo: "staff",
    },
  },
};
