/** Choose a level for each criterion, with the mouse, the arrow keys or the number keys. */
import { type ReactNode, useRef } from "react";
import type { Rubric } from "../../client/contract.ts";
import { TextField } from "../../ui/forms/fields.tsx";
import { limitOf } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { type ChosenLevel, type ChosenLevels, pointsFor, sumOf } from "./chosen-levels.ts";
import { CriterionHead } from "./criterion-head.tsx";
import { digitOf, useKeys } from "./keys.ts";
import { pointsText } from "./points-text.ts";
import "./grading-messages.ts";
import "./grading.css";

export interface RubricLevelsProps {
  readonly rubric: Pick<Rubric, "criteria" | "pointsMax">;
  readonly chosen: ChosenLevels;
  /** Keeps the form from being sent without a level for each criterion. */
  readonly isRequired?: boolean;
  readonly onChange: (chosen: ChosenLevels) => void;
  /** Shown above the levels of a criterion. */
  readonly adviceFor?: (criterionId: string) => ReactNode;
  /**
   * For graders, who see it on every paper: it takes little room, has points between the levels, and hears number keys
   * anywhere on the page. Their form shows the total.
   */
  readonly grader?: { readonly showsDescriptions: boolean };
}

export function RubricLevels({ rubric, chosen, isRequired, onChange, adviceFor, grader }: RubricLevelsProps) {
  const { criteria } = rubric;
  const place = useRef<HTMLDivElement>(null);
  const set = (criterionId: string, level: ChosenLevel) => onChange({ ...chosen, [criterionId]: level });
  const choose = (criterionId: string, levelId: string) =>
    set(criterionId, { levelId, note: chosen[criterionId]?.note ?? "" });
  const groups = () => [...(place.current?.querySelectorAll("fieldset") ?? [])];
  function focusAfter(at: number) {
    const group = groups()[at + 1] ?? groups()[at];
    const first = (selector: string) => group?.querySelector<HTMLElement>(selector);
    (first(":checked") ?? first("[type=radio]"))?.focus();
  }

  // A number chooses that level and moves on to the next criterion. 0 is for points between the levels.
  useKeys((event) => {
    const digit = digitOf(event);
    const focused = groups().findIndex((group) => group.contains(document.activeElement));
    if (digit === null || (focused < 0 && grader === undefined)) return;
    const firstOpen = criteria.findIndex((criterion) => pointsFor(criterion, chosen) === null);
    const at = focused < 0 ? Math.max(0, firstOpen) : focused;
    const criterion = criteria[at];
    if (criterion === undefined || groups()[at]?.matches(":disabled")) return;
    event.preventDefault();
    const points = groups()[at]?.querySelector<HTMLInputElement>(".criterion-points");
    if (digit === 0) {
      points?.focus();
      points?.select();
    }
    const level = criterion.levels[digit - 1];
    if (level === undefined) return;
    choose(criterion.criterionId, level.levelId);
    if (at < criteria.length - 1) focusAfter(at);
    else groups()[at]?.querySelectorAll<HTMLElement>("[type=radio]")[digit - 1]?.focus();
  });

  const showsDescriptions = grader?.showsDescriptions ?? true;
  return (
    <div className={grader ? "stack-tight rubric-compact" : "stack"} ref={place}>
      {criteria.map((criterion, at) => {
        const { criterionId, title, description, levels } = criterion;
        const choice = chosen[criterionId];
        return (
          <fieldset key={criterionId} className="rubric-criterion">
            <legend className={grader ? "visually-hidden" : "item-title"}>{title}</legend>
            {grader && (
              <CriterionHead
                criterion={criterion}
                chosen={chosen}
                onChange={(level) => set(criterionId, level)}
                onDone={() => focusAfter(at)}
              />
            )}
            {showsDescriptions && description !== "" && <p className="faint">{description}</p>}
            {adviceFor?.(criterionId)}
            {levels.map((level, index) => (
              <label key={level.levelId} className="rubric-level">
                <input
                  type="radio"
                  name={criterionId}
                  required={isRequired}
                  checked={choice?.levelId === level.levelId}
                  onChange={() => choose(criterionId, level.levelId)}
                  // With points between the levels, the nearest one is already checked.
                  onClick={() => choice?.points !== undefined && choose(criterionId, level.levelId)}
                />
                <span className="grow">
                  <span className="row row-apart">
                    <span>
                      <kbd className="level-key">{index + 1}</kbd> {level.title}
                    </span>
                    <span className="number">
                      {text("grading.levelPoints", { count: level.points, points: pointsText(level.points) })}
                    </span>
                  </span>
                  {showsDescriptions && level.description !== "" && (
                    <span className="faint rubric-text">{level.description}</span>
                  )}
                </span>
              </label>
            ))}
            {!grader && choice !== undefined && (
              <TextField
                label={text("grading.note", { criterion: title })}
                rows={1}
                maxLength={limitOf("assignments.gradeSubmission", "levels.note")}
                value={choice.note}
                onChange={(note) => set(criterionId, { ...choice, note })}
              />
            )}
          </fieldset>
        );
      })}
      {!grader && (
        <p className="row row-apart">
          <strong>{text("grading.sum")}</strong>
          <strong className="number" role="status">
            {text("grading.pointsOf", {
              points: pointsText(sumOf(criteria, chosen)),
              max: pointsText(rubric.pointsMax),
            })}
          </strong>
        </p>
      )}
    </div>
  );
}
