/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { "language-models": { path: "/language-models", shownTo: "admins" } },
};
