/** The points from two graders side by side, as far as this person may see them. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export function ProvisionalGrades({ found }: { readonly found: SubmissionToGrade }) {
  const { provisionalGrades, gradesGiven, grading } = found;
  if (grading.workflow === "single") return null;
  const [one, other] = provisionalGrades;
  return (
    <Notice title={text("grading.twoGraders")}>
      {gradesGiven < 2 && <p>{text("grading.twoGradersHint")}</p>}
      <p>{text("grading.gradesGiven", { count: gradesGiven })}</p>
      {provisionalGrades.map((provisional) => (
        <div key={provisional.place} className="grade-theirs stack-tight">
          <p className="row row-apart">
            <span>
              {text(`grading.grader.${provisional.place}`)}: {provisional.grader.name}
            </span>
            <strong className="number">{pointsText(provisional.points)}</strong>
          </p>
          <DeductionList deductions={provisional.deductions} />
          {provisional.feedback !== "" && <Markdown source={provisional.feedback} />}
        </div>
      ))}
      {one !== undefined && other !== undefined && (
        <p>{text("grading.difference", { points: pointsText(Math.abs(one.points - other.points)) })}</p>
      )}
    </Notice>
  );
}
