/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

const load = () => import("../question-bank/bank/create-quiz.tsx");

export const feature: Feature = {
  coursePaths: { "/quizzes": "work" },
  newWork: {
    quiz: { order: 20, icon: "check", fills: async () => (await load()).newQuiz() },
    exam: { order: 21, icon: "lock", fills: async () => (await load()).newExam() },
  },
  things: {
    quiz: {
      icon: "check",
      searchOrder: 35,
      beforeId: "/quizzes/",
      release: async () => (await import("./results/release-results.tsx")).ReleaseQuiz,
    },
  },
  copyChoices: { quizzes: { order: 36, isDefault: true } },
  notifications: {
    quiz_published: { icon: "task", role: "student" },
    quiz_due_soon: { icon: "clock", role: "student" },
    quiz_accommodation: { icon: "clock", role: "student" },
    quiz_results: { icon: "grade", role: "student" },
    quiz_regrade_request_answered: { icon: "grade", role: "student" },
    quiz_graded: { icon: "grade", role: "student" },
  },
};
