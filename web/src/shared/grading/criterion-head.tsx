/** One line for graders above a criterion's levels: its title, a comment, and points that can lie between the levels. */
import { limitOf } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import {
  type ChosenLevel,
  type ChosenLevels,
  type Criterion,
  nearestLevel,
  pointsFor,
  pointsOf,
  rangeOf,
} from "./chosen-levels.ts";
import { pointsText } from "./points-text.ts";
import "./team-messages.ts";

interface CriterionHeadProps {
  readonly criterion: Criterion;
  readonly chosen: ChosenLevels;
  readonly onChange: (level: ChosenLevel) => void;
  /** Called when people press Enter after typing points. */
  readonly onDone: () => void;
}

export function CriterionHead({ criterion, chosen, onChange, onDone }: CriterionHeadProps) {
  const { criterionId, title } = criterion;
  const choice = chosen[criterionId];
  const points = pointsFor(criterion, chosen);
  const { min, max } = rangeOf(criterion);
  const isWrong = choice?.points !== undefined && points === null;
  const problem = isWrong ? text("level.pointsWrong", { min: pointsText(min), max: pointsText(max) }) : "";
  return (
    <div className="criterion-head">
      <span className="item-title" aria-hidden="true">
        {title}
      </span>
      <textarea
        className="input"
        dir="auto"
        rows={1}
        aria-label={text("grading.note", { criterion: title })}
        placeholder={text("level.note")}
        maxLength={limitOf("assignments.gradeSubmission", "levels.note")}
        value={choice?.note ?? ""}
        onChange={({ target }) => onChange({ levelId: "", ...choice, note: target.value })}
      />
      <input
        ref={(input) => input?.setCustomValidity(problem)}
        className="input number criterion-points"
        inputMode="decimal"
        autoComplete="off"
        aria-label={text("rubric.pointsFor", { name: title })}
        aria-invalid={isWrong}
        placeholder={`${pointsText(min)}–${pointsText(max)}`}
        value={choice?.points ?? String(points ?? "")}
        onChange={({ target: { value } }) => {
          const typed = pointsOf(value, max);
          const levelId = typed === null ? "" : nearestLevel(criterion, typed);
          onChange({ levelId, note: choice?.note ?? "", points: value });
        }}
        onKeyDown={(event) => {
          if (event.key !== "Enter") return;
          event.preventDefault();
          if (!isWrong) onDone();
        }}
      />
      {isWrong && choice.points !== "" && (
        <span className="field-error" role="alert">
          {problem}
        </span>
      )}
    </div>
  );
}
