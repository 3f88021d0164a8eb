/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: {
    grades: { path: "/grades", place: "grades", order: 10, shownTo: "participants", needs: ["grades"] },
  },
  newWork: {
    grade_column: {
      under: "more",
      order: 100,
      icon: "grade",
      needsWholeCourse: true,
      opens: async () => (await import("./update-grade-column.tsx")).GradeColumnDialog,
    },
  },
  studentPanel: async () => (await import("./student/student-panel.tsx")).StudentPanel,
  things: { grade_column: { icon: "grade" } },
  news: { grade: { tone: "good" } },
  actions: {
    curve: { path: "/grades/final#curve", shownTo: "managers" },
    finalGrades: { path: "/grades/final", shownTo: "managers" },
    gradebook: { path: "/grades", shownTo: "staff" },
    missing: { path: "/grades?state=missing", shownTo: "staff" },
    release: { path: "/grades?state=unreleased", shownTo: "managers" },
    weights: { path: "/grades/scheme", shownTo: "wholeCourse" },
    lateDays: { path: "/grades/scheme#late-days", shownTo: "wholeCourse" },
  },
};
