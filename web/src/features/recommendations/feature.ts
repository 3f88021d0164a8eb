/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    catalogListing: {
      path: "/catalog",
      place: "settings",
      order: 30,
      shownTo: "managers",
      needs: ["catalog"],
      isExtra: true,
    },
  },
  pages: { catalog: { path: "/catalog", shownTo: "everyone" } },
};
