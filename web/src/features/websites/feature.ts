/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    websites: {
      path: "/websites",
      place: "content",
      order: 15,
      shownTo: "everyone",
      needs: ["websites"],
      isExtra: true,
    },
  },
  pages: { library: { path: "/library", shownTo: "instructors" } },
  things: { website: { icon: "link" }, web_page: { icon: "link", searchOrder: 25 } },
};
