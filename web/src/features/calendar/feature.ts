/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { calendar: { path: "/calendar", shownTo: "everyone" } },
};
