/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { models: { path: "/models", shownTo: "admins" } },
};
