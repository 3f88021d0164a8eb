/** How often a person can ask the tutor or the coach. */
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { AskContext } from "./bind-tools.ts";

/** The rate limit for questions, which is higher than anyone can type. Each process keeps its own count. */
export const questionLimit = { attemptsMax: 30, windowMs: 60_000 };

/** Refuses a question that is over the limit. Each kind has its own count. */
export function countQuestion(
  { actor, now, services: { limiter } }: Pick<AskContext, "actor" | "now" | "services">,
  kind: string,
): void {
  const key = `${kind}:${personOf(actor).personId}`;
  const retryAfterMs = limiter.wait(key, questionLimit, now);
  if (retryAfterMs !== null)
    throw new Refusal(
      "rate_limited",
      "You've asked a lot of questions in a short time. Try again in a minute.",
      { retryAfterMs },
    );
  limiter.count(key, now);
}
