/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: {
    notifications: { path: "/notifications", shownTo: "everyone" },
    notificationPreferences: { path: "/notifications/preferences", shownTo: "everyone" },
  },
};
