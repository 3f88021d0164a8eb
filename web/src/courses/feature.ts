/** What this feature adds to shared pages. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  tabs: {
    announcements: { path: "/announcements", order: 20, shownTo: "everyone" },
    people: { path: "/people", order: 50, shownTo: "staff" },
    groups: { path: "/groups", order: 60, shownTo: "participants" },
  },
  things: {
    course: { icon: "book", searchOrder: 10, beforeId: "/courses/" },
    announcement: { icon: "bell", searchOrder: 40 },
  },
  news: { announcement: { tone: "warm" } },
  copyChoices: { outline: { order: 10, isDefault: true }, announcements: { order: 90, isDefault: false } },
  notifications: {
    announcement_posted: { icon: "bell", role: "anybody" },
    enrolment_started: { icon: "school", role: "anybody" },
  },
};
