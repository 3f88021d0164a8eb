/** The rubric levels that a student got. */
import type { Grade } from "../../client/contract.ts";
import { text } from "../../ui/text.ts";
import { pointsText } from "./points-text.ts";
import "./team-messages.ts";
import "../messages.ts";

export function RubricResult({ levels }: { readonly levels: Grade["levels"] }) {
  return (
    <ul className="list" aria-label={text("grade.rubric")}>
      {levels.map((level) => (
        <li key={level.criterionId}>
          <div className="grow stack-tight">
            <p className="row row-apart">
              <span>
                <strong>{level.criterion}</strong>:{" "}
                {level.isBetweenLevels ? text("level.near", { level: level.level }) : level.level}
              </span>
              <span className="number">
                {text("grade.levelPoints", {
                  points: pointsText(level.points),
                  max: pointsText(level.pointsMax),
                })}
              </span>
            </p>
            {level.description !== "" && <p className="faint">{level.description}</p>}
            {level.note !== "" && <p>{level.note}</p>}
          </div>
        </li>
      ))}
    </ul>
  );
}
