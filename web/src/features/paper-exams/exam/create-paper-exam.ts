/** How the short form for new work creates paper exams and handwritten homework. */
import { runCommand } from "../../../client/data.ts";
import type { NewKind } from "../../../shared/work/new-kind.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

const newPapers = (kind: "exam" | "homework"): NewKind => ({
  choice: () => ({ answer: text(`paper.create.${kind}`) }),
  date: kind === "exam" ? "held" : "due",
  points: "fromQuestions",
  hint: () => text(`paper.createHint.${kind}`),
  async create({ courseId, title, date: dueAt, categoryId }, key) {
    const input = { courseId, title, dueAt, categoryId, isHomework: kind === "homework" };
    const { examId } = await runCommand("paper-exams.createPaperExam", input, key);
    return { activityId: examId, path: `/courses/${courseId}/papers/${examId}/questions` };
  },
});

export const newPaperExam = newPapers("exam");
export const newHomework = newPapers("homework");
