/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  coursePaths: { "/ai-grading": "work" },
  things: { grading_task: { icon: "grade" } },
  notifications: {
    proposals_ready: { icon: "grade", role: "teacher" },
    proposals_stopped: { icon: "warn", role: "teacher" },
  },
};
