import { withoutColors } from "#base/terminal-codes.ts";
import { labeledLine, pointsText, workFeedback } from "#contributions/feedback.ts";
import { assignmentSubject, getMySubmission } from "#slices/assignments/api.ts";
import { getResults } from "./results.ts";

/** The tests that the graded attempt has failed, as far as the student sees them. */
export const testFeedback = workFeedback({
  kinds: [assignmentSubject.kind],
  async lines(callRead, assignmentId) {
    const { submission } = await callRead(getMySubmission, { assignmentId });
    if (!submission?.grade) return [];
    const { submissionId, grade } = submission;
    const { run } = await callRead(getResults, { submissionId, attempt: grade.attempt });
    const failed = run?.tests.filter(({ isPassed }) => isPassed === false) ?? [];
    return failed.flatMap(({ name, points, pointsMax, output, difference }) => [
      `Failed test: ${name}`,
      labeledLine("Points", pointsMax && pointsText({ points, pointsMax })),
      labeledLine(difference?.isForFunction ? "Call" : "Input", difference?.input),
      labeledLine("Expected", difference?.expected),
      labeledLine(
        difference?.isForFunction ? "Returned" : "Output",
        difference?.actual ?? withoutColors(output.text),
      ),
    ]);
  },
});
