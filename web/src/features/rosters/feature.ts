/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  integrations: { rosters: { path: "/integrations/rosters", order: 30 } },
  pages: { rosters: { path: "/integrations/rosters", shownTo: "admins" } },
};
