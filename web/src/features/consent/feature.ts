/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: {
    privacy: { path: "/privacy", shownTo: "everyone" },
    schoolPrivacy: { path: "/school-privacy", shownTo: "admins" },
  },
};
