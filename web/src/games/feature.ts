/** What this feature adds to shared pages. Games have no tab: they are under Quizzes. */
import type { Feature } from "../feature.ts";

export const feature: Feature = {
  things: { game: { icon: "play", searchOrder: 37, beforeId: "/games/" } },
  notifications: {
    game_assigned: { icon: "play", role: "student" },
    game_due_soon: { icon: "clock", role: "student" },
  },
};
