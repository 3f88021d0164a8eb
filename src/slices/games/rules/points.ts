/** What an answer is worth. Totals are sums of these, so anyone can recount them. */
import { Refusal } from "#kernel/declare/errors.ts";
import { askAgain, unclearRefusals } from "#slices/question-bank/api.ts";
import type { GameScoring, GameSettings } from "../schema.ts";
import { answerProblem, checkAnswer, type Question, timeLimitMs } from "./questions.ts";
import type { GameAnswer, GameOutcome } from "./views.ts";

const pointsMax = 1_000;
/** No one reacts faster, so answers within this time get full points. */
const reactionMs = 500;
/** The bonus grows for this many correct answers after the first. */
const streakStepsMax = 5;

/** `loss` is the share that an answer at the last moment loses. `bonus` is for each step of a streak. */
const modes: Readonly<Record<GameScoring, { readonly loss: number; readonly bonus: number }>> = {
  speed: { loss: 0.5, bonus: 100 },
  gentle: { loss: 0.1, bonus: 20 },
  accuracy: { loss: 0, bonus: 0 },
};

export interface ScoredAnswer {
  readonly response: GameAnswer;
  /** From 0 to 1. Null for polls and word clouds. */
  readonly fraction: number | null;
  /** Including the bonus. */
  readonly points: number;
  readonly bonus: number;
  /** Correct answers in a row, including this one. Polls neither add to a streak nor end it. */
  readonly streak: number;
  readonly elapsedMs: number;
  readonly feedback: string;
}

interface Circumstances {
  readonly settings: Pick<GameSettings, "scoring" | "seconds">;
  /** Since the question was shown, without the network's delay. */
  readonly elapsedMs: number;
  /** The player's accommodation: with 2, twice the time earns the same points. */
  readonly timeFactor: number;
  /** Correct answers in a row before this one. */
  readonly streak: number;
  /** A simulated player can't be asked again. */
  readonly isSimulated?: boolean;
}

export const answerRefusals = {
  ...unclearRefusals,
  too_late: "failed_precondition",
  invalid_answer: "invalid_input",
} as const;

/** Scores an answer. Refuses one that doesn't fit the question, isn't understood, or comes after the player's time is up. */
export function scoreAnswer(
  question: Question,
  response: GameAnswer,
  { settings, elapsedMs, timeFactor, streak, isSimulated = false }: Circumstances,
): ScoredAnswer {
  const limitMs = timeLimitMs(question, settings) ?? Infinity;
  const ownMs = elapsedMs / timeFactor;
  if (ownMs > limitMs) throw tooLate();
  const problem = answerProblem(question, response);
  if (problem !== null) throw new Refusal("invalid_answer", problem, { kind: "invalid_input" });
  if (question.variant === null)
    return { response, fraction: null, points: 0, bonus: 0, streak, elapsedMs, feedback: "" };
  const { fraction: checked, feedback } = checkAnswer(question.variant, response);
  if (checked === null && !isSimulated) throw askAgain({ feedback });
  const fraction = checked ?? 0;
  const mode = modes[settings.scoring];
  const timeUsed = ownMs <= reactionMs ? 0 : ownMs / limitMs;
  const bonus = fraction === 1 ? Math.min(streak, streakStepsMax) * mode.bonus : 0;
  const points = Math.round(pointsMax * fraction * (1 - mode.loss * timeUsed)) + bonus;
  return { response, fraction, points, bonus, streak: fraction === 1 ? streak + 1 : 0, elapsedMs, feedback };
}

/** The refusal for an answer to a question that has closed. */
export const tooLate = () => new Refusal("too_late", "Time is up for this question.");

/** The streak after a question, whether or not it was answered. */
export function streakAfter(
  question: Question,
  answer: Pick<ScoredAnswer, "streak"> | null,
  before: number,
): number {
  return answer?.streak ?? (question.variant === null ? before : 0);
}

/** What a player learns about their answer at the reveal. */
export function outcomeOf(answer: ScoredAnswer | null): GameOutcome | null {
  if (answer === null || answer.fraction === null) return null;
  const { fraction, points, bonus, feedback } = answer;
  return { fraction, points, bonus, feedback };
}
