/** The points from two graders side by side, as far as this person may see them. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export function Marks({ found }: { readonly found: SubmissionToGrade }) {
  const { marks, marksGiven, grading } = found;
  if (grading.marking === "single") return null;
  const [one, other] = marks;
  return (
    <Notice title={text("grading.twoMarks")}>
      <p>{text("grading.twoMarksHint")}</p>
      <p>{text("grading.marksGiven", { count: marksGiven })}</p>
      {marks.map((mark) => (
        <div key={mark.place} className="grade-theirs stack-tight">
          <p className="row row-apart">
            <span>
              {text(`grading.mark.${mark.place}`)}: {mark.marker.name}
            </span>
            <strong className="number">{pointsText(mark.points)}</strong>
          </p>
          {mark.feedback !== "" && <Markdown source={mark.feedback} />}
        </div>
      ))}
      {one !== undefined && other !== undefined && (
        <p>{text("grading.difference", { points: pointsText(Math.abs(one.points - other.points)) })}</p>
      )}
    </Notice>
  );
}
