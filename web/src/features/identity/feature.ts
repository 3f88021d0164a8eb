/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: {
    account: { path: "/account", shownTo: "everyone" },
    people: { path: "/people", shownTo: "admins" },
    peopleImport: { path: "/people/imports", shownTo: "admins" },
    school: { path: "/school", shownTo: "admins" },
  },
  things: { person: { beforeId: "/people/" } },
  notifications: { assistant_connected: { icon: "lock", role: "teacher" } },
};
