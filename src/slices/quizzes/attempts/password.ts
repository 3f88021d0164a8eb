/** The password of a quiz. Guesses are counted per student, because a whole class can share one address. */

import { hash, timingSafeEqual } from "node:crypto";
import { minuteMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";

const guessLimit = { attemptsMax: 10, windowMs: 5 * minuteMs };

/** A quiz, or an attempt with a proctor's code. */
type Guarded = Pick<QuizzesTable, "id" | "password">;

export const passwordRefusals = { wrong_quiz_password: "invalid_input" } as const;

/** For `prepare`: counts a wrong password, and refuses all of them after too many. */
export function limitGuesses(
  { input, actor, now, services: { limiter } }: PrepareContext<QuizzesTables, { readonly password: string }>,
  quiz: Guarded,
): void {
  if (quiz.password === null || input.password === "") return;
  const key = `quizzes.password:${quiz.id}:${personOf(actor).personId}`;
  const retryAfterMs = limiter.wait(key, guessLimit, now);
  if (retryAfterMs !== null)
    throw new Refusal("rate_limited", "Too many wrong passwords. Wait a few minutes, then try again.", {
      retryAfterMs,
    });
  if (!opens(quiz, input.password)) limiter.count(key, now);
}

/** Refuses unless this is the quiz's password, or it has none. */
export function requirePassword(quiz: Guarded, typed: string): void {
  if (opens(quiz, typed)) return;
  const message = typed === "" ? "Enter the quiz's password." : "Wrong password. Ask your instructor for it.";
  throw new Refusal("wrong_quiz_password", message, {
    kind: "invalid_input",
    problems: [{ field: "password", message }],
  });
}

/** Refuses unless this is the code that a proctor has created. */
export function requireMoveCode({ id, move_code }: QuizAttemptsTable, typed: string): void {
  if (move_code === null || !opens({ id, password: move_code }, typed))
    throw invalidField("password", "That code doesn't work. Ask a proctor for a new one.");
}

function opens({ password }: Guarded, typed: string): boolean {
  const digestOf = (text: string) => hash("sha256", text.trim().normalize(), "buffer");
  return password === null || timingSafeEqual(digestOf(password), digestOf(typed));
}
