/** How far a student is in a game that they play on their own. The phase is calculated from the clock, never stored. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { Asking } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { type Keys, keyRefusals, requireKeys } from "#slices/question-bank/api.ts";
import { confirmationOf, isOver, itemIdsIn } from "../game/games.ts";
import { answerRows, playerRow } from "../game/players.ts";
import { streakAfter } from "../rules/points.ts";
import { loadQuestions, type Question, timeLimitMs } from "../rules/questions.ts";
import type { GameStage } from "../rules/views.ts";
import type { GameAnswersTable, GamePlayersTable, GamesTable, GamesTables } from "../tables.ts";

type Db = Kysely<GamesTables>;

/** The allowance for network delay. Homework has no socket whose delay could be measured, so everyone gets the same. */
export const delayMs = 500;

export const numberField = z
  .int()
  .min(1)
  .meta({ description: "The number of the current question, from 1." });

export interface Progress {
  readonly player: GamePlayersTable;
  readonly phase: Extract<GameStage["phase"], "question" | "reveal" | "podium">;
  readonly question: Question;
  /** When the time for the question is up without an accommodation, or null. */
  readonly endsAt: number | null;
  readonly answer: GameAnswersTable | null;
  readonly points: number;
  /** Without the current question while it's open. */
  readonly streak: number;
}

/** Null if the person hasn't started. */
export async function loadProgress(
  db: Db,
  game: GamesTable,
  personId: string,
  now: number,
): Promise<Progress | null> {
  const player = await playerRow(db, game.id, personId);
  if (player === undefined) return null;
  const questions = await loadQuestions(db, game.questions.slice(0, player.number));
  const question = present(questions.at(-1), "homework starts at its first question");
  const answers = await answerRows(db, player);
  const answerTo = (number: number) => answers.find((row) => row.number === number) ?? null;
  const answer = answerTo(player.number);
  const limitMs = timeLimitMs(question, game.settings);
  const hasTime =
    limitMs === null || now - player.active_at - delayMs <= (limitMs * player.time_percent) / 100;
  const isOpen = answer === null && hasTime;
  const isDone = isOver(game, now) || player.number > game.question_count;
  return {
    player,
    phase: isDone ? "podium" : isOpen ? "question" : "reveal",
    question,
    endsAt: limitMs === null ? null : player.active_at + limitMs,
    answer,
    points: answers.reduce((sum, { points }) => sum + points, 0),
    streak: (isOpen ? questions.slice(0, -1) : questions).reduce(
      (streak, each, at) => streakAfter(each, answerTo(at + 1), streak),
      0,
    ),
  };
}

export const playRefusals = {
  game_over: "failed_precondition",
  ...keyRefusals,
} as const;

/** Refuses once the homework has closed. */
export function requireNotOver(game: GamesTable, now: number): void {
  if (isOver(game, now)) throw new Refusal("game_over", "This game is over.");
}

/** Returns the function that gives answer keys. Refuses while other work pauses the game. */
export function requireGameKeys(asking: Asking, { row, ...inCourse }: FoundRow<GamesTable>): Promise<Keys> {
  const game = { id: row.id, isGraded: row.graded, confirmed: confirmationOf(row) };
  return requireKeys(asking, { ...inCourse, ...game, itemIds: itemIdsIn(row.questions) });
}
