/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    quizzes: { path: "/quizzes", place: "work", order: 20, shownTo: "participants", needs: ["quizzes"] },
  },
  things: { quiz: { icon: "check", searchOrder: 35, beforeId: "/quizzes/" } },
  copyChoices: { quizzes: { order: 36, isDefault: true } },
  notifications: {
    quiz_published: { icon: "task", role: "student" },
    quiz_due_soon: { icon: "clock", role: "student" },
    quiz_accommodation: { icon: "clock", role: "student" },
    quiz_results: { icon: "grade", role: "student" },
    quiz_graded: { icon: "grade", role: "student" },
  },
};
