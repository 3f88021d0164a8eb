/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

const opens = async () => (await import("./exam/create-paper-exam.tsx")).CreateExam;
const release = async () => (await import("./exam/return-papers.tsx")).ReleasePapers;
const forStudents = { icon: "grade", role: "student" } as const;

export const feature: Feature = {
  coursePaths: { "/papers": "work" },
  newWork: {
    paper_exam: { order: 24, icon: "file", needsWholeCourse: true, opens },
    handwritten_homework: { order: 25, icon: "camera", needsWholeCourse: true, opens },
  },
  things: { paper_exam: { icon: "file", release }, handwritten_homework: { icon: "camera", release } },
  notifications: {
    paper_exam_returned: forStudents,
    paper_exam_regraded: forStudents,
    handwritten_homework_returned: forStudents,
    handwritten_homework_unreadable: forStudents,
    handwritten_homework_regraded: forStudents,
  },
};
