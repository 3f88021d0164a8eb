/** Shows who graded the attempt that is on screen, and whether its students can see the grade. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { lateAmountText } from "../../../shared/grading/late-rule.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export function GivenGrade({
  found: {
    work,
    assignment: { timeZone },
    memberPoints,
  },
}: {
  readonly found: SubmissionToGrade;
}) {
  const { grade } = work;
  if (grade?.attempt !== work.attempt) return null;
  const isVisible = grade.releasedAt !== null && memberPoints.every(({ isReleased }) => isReleased);
  return (
    <p className="faint">
      {text("grading.gradedBy", { name: grade.gradedBy.name })}, {dateTimeIn(grade.gradedAt, timeZone)}
      {grade.latePercent > 0 &&
        grade.attempt === grade.countedAttempt &&
        ` · ${text("grading.reduced", { points: pointsText(grade.points), amount: lateAmountText(grade) })}`}
      {isVisible && ` · ${text("grading.visible")}`}
    </p>
  );
}
