/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    "course-import": { path: "/imports", place: "content", order: 90, shownTo: "staff", isExtra: true },
  },
};
