/** Short texts about a quiz and its grades. */

import { pointsText } from "../../../shared/grading/points-text.ts";
import { text } from "../../../ui/text.ts";
import type { QuizSummary } from "./quiz-context.ts";
import "./messages.ts";

/** "20 questions · 24 points". */
export function sizeText({ itemCount, pointsMax }: QuizSummary): string {
  return `${text("quiz.questions", { count: itemCount })} · ${text("quiz.points", { count: pointsMax })}`;
}

/** "7.5 of 10". */
export function gradeText(points: number, pointsMax: number): string {
  return text("quiz.pointsOf", { points: pointsText(points), max: pointsText(pointsMax) });
}
