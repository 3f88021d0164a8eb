/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { problems: { path: "/problems", place: "study", order: 18, shownTo: "wholeCourse" } },
};
