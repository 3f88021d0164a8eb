import {
  labeledLine,
  lateLine,
  mostLostFirst,
  pointsText,
  reasonLines,
  workFeedback,
} from "#contributions/feedback.ts";
import { examSubject, homeworkSubject } from "../policy.ts";
import { getMyPaper } from "./get-paper.ts";

/** What graders gave and wrote for each question of a returned paper. Its scans aren't read. */
export const paperFeedback = workFeedback({
  kinds: [examSubject.kind, homeworkSubject.kind],
  async lines(callRead, examId) {
    const { paper } = await callRead(getMyPaper, { examId });
    if (paper === null) return [];
    return [
      lateLine(paper.lateDeduction),
      ...mostLostFirst(paper.questions).flatMap((question) => [
        `Question ${question.label} (${pointsText(question)})`,
        ...reasonLines(question),
        ...question.notes.map(({ text }) => labeledLine("Grader's note", text)),
      ]),
    ];
  },
});
