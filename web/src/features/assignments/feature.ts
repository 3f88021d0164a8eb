/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    assignments: {
      path: "/assignments",
      place: "work",
      order: 10,
      shownTo: "everyone",
      needs: ["assignments"],
    },
  },
  things: {
    assignment: { icon: "task", searchOrder: 30, beforeId: "/assignments/" },
    submission: { beforeId: "submission=" },
  },
  copyChoices: { assignments: { order: 30, isDefault: true } },
  notifications: {
    assignment_published: { icon: "task", role: "student" },
    assignment_due_soon: { icon: "clock", role: "student" },
    grade_released: { icon: "grade", role: "student" },
    submission_received: { icon: "check", role: "student" },
    extension_granted: { icon: "clock", role: "student" },
    grade_changed: { icon: "grade", role: "student" },
    regrade_request_opened: { icon: "grade", role: "teacher" },
    regrade_request_answered: { icon: "grade", role: "student" },
  },
};
