/** The steps to the grade that counts. Every list and page of work words them the same way. */
import type { GradeSteps } from "../../client/contract.ts";
import { inOneLine } from "../../ui/list-text.ts";
import { text } from "../../ui/text.ts";
import { lateAmountText } from "./late-rule.ts";
import { pointsText } from "./points-text.ts";
import "./grading.css";

/** Empty if the work's points simply count. */
export function stepTexts(steps: GradeSteps | null | undefined): string[] {
  if (!steps) return [];
  const { rawPoints, workPoints, enteredPoints, isCurved, points } = steps;
  const amount = lateAmountText(steps);
  const later = [
    workPoints !== null &&
      workPoints !== rawPoints &&
      text("steps.late", { points: pointsText(workPoints), amount }),
    enteredPoints !== null && text("steps.entered", { points: pointsText(enteredPoints) }),
    isCurved && text("steps.curved", { points: pointsText(points) }),
  ].filter((step) => step !== false);
  return later.length === 0 || rawPoints === null
    ? later
    : [text("steps.given", { points: pointsText(rawPoints) }), ...later];
}

/** For under a grade in a list. */
export function StepsLine({ steps }: { readonly steps: GradeSteps | null }) {
  const texts = stepTexts(steps);
  return texts.length > 0 && <p className="faint grade-steps">{inOneLine(...texts)}</p>;
}
