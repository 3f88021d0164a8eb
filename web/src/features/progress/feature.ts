/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    progress: {
      path: "/progress",
      place: "home",
      order: 25,
      shownTo: "participants",
      needs: ["materials", "work"],
    },
  },
  coursePaths: { "/messages": "home" },
  things: { message: { icon: "send" } },
  notifications: { message_received: { icon: "send", role: "student" } },
  actions: {
    regradeRequests: { path: "/home", shownTo: "staff" },
  },
};
