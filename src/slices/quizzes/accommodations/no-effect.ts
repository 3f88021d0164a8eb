/** Says when extra time or attempts would change nothing, so that no instructor believes a student has them. */

import type { Problem } from "#kernel/declare/errors.ts";
import { scaledMinutes } from "#slices/activities/api.ts";
import { hasDeadline, type RuledQuiz } from "./rules.ts";

interface Extras {
  readonly timeFactor: number | null;
  readonly extraMinutes: number;
  readonly extraAttempts: number;
}

export const noDeadline = "This quiz has no time limit or closing date, so extra minutes have no effect.";

/** The extras that have no effect on this quiz, each with the reason. */
export function ineffectiveExtras(
  quiz: RuledQuiz,
  { timeFactor, extraMinutes, extraAttempts }: Extras,
): Problem[] {
  const problems: Problem[] = [];
  if ((timeFactor ?? 1) > 1 && scaledMinutes(quiz) === null)
    problems.push({
      field: "timeFactor",
      message: "This quiz has no time limit, so multiplying the time has no effect.",
    });
  if (extraMinutes > 0 && !hasDeadline(quiz)) problems.push({ field: "extraMinutes", message: noDeadline });
  if (extraAttempts > 0 && quiz.attempts_max === null)
    problems.push({
      field: "extraAttempts",
      message: "This quiz has unlimited attempts, so extra attempts have no effect.",
    });
  return problems;
}
