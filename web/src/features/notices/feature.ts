/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: {
    notices: { path: "/notices", shownTo: "everyone" },
    noticePreferences: { path: "/notices/preferences", shownTo: "everyone" },
  },
};
