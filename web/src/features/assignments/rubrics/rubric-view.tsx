/** The rubric as students see it before they submit. */
import { useRead } from "../../../client/data.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../../../shared/grading/rubric-grid.css";

export function RubricView({ assignmentId }: { readonly assignmentId: string }) {
  const found = useRead("assignments.getRubric", { assignmentId });
  const rubric = found.data?.rubric;
  if (!rubric) return null;
  return (
    <div className="stack-tight">
      <h3>{text("rubric.forStudents", { points: pointsText(rubric.pointsMax - rubric.testPoints) })}</h3>
      <div className="rubric-grid">
        {rubric.criteria.map((criterion) => (
          <div key={criterion.criterionId} className="rubric-grid-row">
            <div className="rubric-cell rubric-cell-head">
              <strong>{criterion.title}</strong>
              {criterion.description !== "" && <p className="soft">{criterion.description}</p>}
            </div>
            <div className="rubric-cells">
              {criterion.levels.map((level) => (
                <div key={level.levelId} className="rubric-cell">
                  <p>{level.title}</p>
                  <p className="faint number">{text("assignments.upTo", { count: level.points })}</p>
                  {level.description !== "" && <p className="soft">{level.description}</p>}
                </div>
              ))}
            </div>
          </div>
        ))}
      </div>
    </div>
  );
}
