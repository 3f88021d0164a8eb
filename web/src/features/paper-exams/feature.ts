/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

const load = () => import("./exam/create-paper-exam.ts");
const release = async () => (await import("./exam/return-papers.tsx")).ReleasePapers;
const forStudents = { icon: "grade", role: "student" } as const;

export const feature: Feature = {
  coursePaths: { "/papers": "work" },
  newWork: {
    paper_exam: {
      under: "exam",
      order: 24,
      icon: "file",
      needsWholeCourse: true,
      fills: async () => (await load()).newPaperExam,
    },
    handwritten_homework: {
      under: "assignment",
      order: 11,
      icon: "edit",
      needsWholeCourse: true,
      fills: async () => (await load()).newHomework,
    },
  },
  things: {
    paper_exam: { icon: "file", release, searchOrder: 32 },
    handwritten_homework: { icon: "edit", release, searchOrder: 31 },
  },
  notifications: {
    paper_exam_returned: forStudents,
    paper_exam_regraded: forStudents,
    handwritten_homework_returned: forStudents,
    handwritten_homework_unreadable: forStudents,
    handwritten_homework_regraded: forStudents,
  },
};
