/** Says which rules apply, so that students can check that their accommodation is included. */
import { pointsText } from "../../../shared/grading/points-text.ts";
import { text } from "../../../ui/text.ts";
import type { Quiz } from "./quiz-context.ts";
import "./messages.ts";

/** "60 minutes: 30, doubled". */
export function timeLimitText({
  timeLimitMinutes: count,
  baseMinutes: base,
  timeFactor,
  extraMinutes,
}: Quiz["rules"]): string {
  if (count === null || base === null) return text("quiz.noTimeLimit");
  if (count === base) return text("quiz.minutes", { count });
  const scaled =
    timeFactor === 1
      ? String(base)
      : text(timeFactor === 2 ? "quiz.doubled" : "quiz.multiplied", { base, factor: pointsText(timeFactor) });
  const how = extraMinutes === 0 ? scaled : text("quiz.plusExtra", { base: scaled, extra: extraMinutes });
  return text("quiz.ownMinutes", { count, how });
}

/** "3, including 1 extra". */
export function attemptsText({ attemptsMax, extraAttempts }: Quiz["rules"]): string {
  if (attemptsMax === null) return text("quiz.unlimited");
  return extraAttempts === 0
    ? String(attemptsMax)
    : text("quiz.ownAttempts", { all: attemptsMax, extra: extraAttempts });
}
