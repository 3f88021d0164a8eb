/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  pages: { queries: { path: "/queries", shownTo: "everyone" } },
  tabs: {
    queries: { path: "/queries", place: "discuss", order: 10, shownTo: "participants" },
    forumHealth: {
      path: "/forum-health",
      place: "discuss",
      under: "moderation",
      order: 90,
      shownTo: "staff",
    },
  },
  things: { query: { icon: "query", searchOrder: 50, beforeId: "/queries/" } },
  news: { answer: { tone: "accent" } },
  notifications: {
    query_asked: { icon: "query", role: "teacher" },
    query_answered: { icon: "query", role: "student" },
    query_followed_up: { icon: "query", role: "teacher" },
    query_merged: { icon: "query", role: "student" },
    query_replied: { icon: "query", role: "anybody" },
    query_mentioned: { icon: "query", role: "anybody" },
  },
  copyChoices: { discussions: { order: 36, isDefault: true } },
};
