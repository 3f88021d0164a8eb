import { labeledLine, lateLine, reasonLines, workFeedback } from "#contributions/feedback.ts";
import { listAnnotations } from "./annotations/list-annotations.ts";
import { assignmentSubject } from "./subjects.ts";
import { getMySubmission } from "./submissions/get-my-submission.ts";

/** The steps of a released grade, with the grader's notes and the start of the submitted text. Files aren't read. */
export const assignmentFeedback = workFeedback({
  kinds: [assignmentSubject.kind],
  async lines(callRead, assignmentId) {
    const { submission } = await callRead(getMySubmission, { assignmentId });
    if (!submission?.grade) return [];
    const { submissionId, grade, attempts } = submission;
    const { annotations } = await callRead(listAnnotations, { submissionId });
    return [
      ...grade.attempts.map(({ attempt, points }) => `Attempt ${attempt}: ${points} points`),
      `Attempt ${grade.countedAttempt} counts${grade.isChosen ? ", as staff chose" : ""}. The rest is about attempt ${grade.attempt}.`,
      labeledLine(
        grade.testsByHand ? "Points that the grader gave in place of the test score" : "Points from tests",
        grade.testPoints,
      ),
      grade.isAdjusted
        ? "The grader gave this student other points than their group. The reasons are the group's."
        : "",
      ...reasonLines({
        ...grade,
        startPoints: grade.isAdjusted ? null : grade.startPoints,
        comment: grade.feedback,
      }),
      labeledLine("Points that the grader added or took on top", grade.extraPoints || null),
      grade.isLateWaived ? "The late deduction was waived." : lateLine(grade),
      ...annotations.map(({ shape, comment }) =>
        labeledLine(`Grader's note on ${shape.quote ? `“${shape.quote}”` : `page ${shape.page}`}`, comment),
      ),
      labeledLine("Submitted text", attempts.find(({ attempt }) => attempt === grade.attempt)?.text),
    ];
  },
});
