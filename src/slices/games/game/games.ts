/** Loads and stores the rows of games. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Confirmation } from "#slices/question-bank/api.ts";
import { gameCreated } from "../events.ts";
import { isItem } from "../rules/questions.ts";
import { codeDigits, type GameSettings, gamesMax } from "../schema.ts";
import type { FrozenQuestion } from "../stored-values.ts";
import type { GamesTable, GamesTables } from "../tables.ts";

/** A game without its questions, which lists don't need. */
export type GameHead = Omit<GamesTable, "questions" | "confirmed_work">;

/** Creating a game confirmed what it would reveal then. */
export const confirmationOf = ({ created_at, confirmed_work }: GamesTable): Confirmation => ({
  at: created_at,
  ids: confirmed_work ?? undefined,
});

/** The ids of the bank's items among these questions. */
export const itemIdsIn = (questions: readonly FrozenQuestion[]): string[] =>
  questions.filter(isItem).map(({ itemId }) => itemId);

/** Whether no one can play it anymore. */
export function isOver({ phase, closes_at }: GameHead, now: number): boolean {
  return phase === "podium" || (closes_at !== null && closes_at <= now);
}

/** Games without their questions, newest first. */
export function selectGames(database: Database) {
  return tablesOf<GamesTables>(database)
    .selectFrom("games")
    .select([
      "id",
      "course_id",
      "title",
      "pace",
      "settings",
      "question_count",
      "scored_count",
      "code",
      "graded",
    ])
    .select(["practice_of", "closes_at", "phase", "number", "phase_started_at", "locked"])
    .select(["created_at", "version", "updated_by", "updated_at"])
    .orderBy("id", "desc");
}

/** The games among `ids`. */
export async function gamesByIds(database: Database, ids: readonly string[]): Promise<GameHead[]> {
  return ids.length === 0 ? [] : selectGames(database).where("id", "in", ids).execute();
}

/** The whole row of a game, if it exists. */
export function gameById(database: Database, id: string): Promise<GamesTable | undefined> {
  return tablesOf<GamesTables>(database)
    .selectFrom("games")
    .selectAll()
    .where("id", "=", id)
    .executeTakeFirst();
}

export const insertRefusals = { course_games_full: "failed_precondition" } as const;

interface NewGame
  extends Pick<GamesTable, "course_id" | "title" | "graded" | "closes_at" | "practice_of" | "updated_by"> {
  readonly settings: GameSettings;
  readonly questions: readonly FrozenQuestion[];
  readonly confirmedIds: readonly string[];
}

/** Stores a new game. A live one gets a code. */
export async function insertGame(
  step: Step<GamesTables>,
  { confirmedIds, ...game }: NewGame,
): Promise<GamesTable> {
  const { tx, now, newId, emit } = step;
  const { count } = await tx
    .selectFrom("games")
    .select(({ fn }) => fn.countAll().as("count"))
    .where("course_id", "=", game.course_id)
    .executeTakeFirstOrThrow();
  if (Number(count) >= gamesMax)
    throw new Refusal(
      "course_games_full",
      `A course can have at most ${gamesMax} games. Delete some old ones.`,
    );
  const { settings, questions } = game;
  const row: GamesTable = {
    ...game,
    confirmed_work: [...confirmedIds],
    id: newId(),
    pace: settings.pace,
    settings,
    questions,
    question_count: questions.length,
    scored_count: questions.filter(isItem).length,
    code: settings.pace === "homework" ? null : await unusedCode(step),
    phase: "lobby",
    number: 0,
    phase_started_at: now,
    locked: false,
    created_at: now,
    version: 1,
    updated_at: now,
  };
  await tx.insertInto("games").values(row).execute();
  emit(gameCreated, { gameId: row.id, courseId: row.course_id });
  return row;
}

async function unusedCode({ tx, random }: Step<GamesTables>): Promise<string> {
  const lowest = 10 ** (codeDigits - 1);
  for (;;) {
    const code = String(lowest + (Buffer.from(random(6)).readUIntBE(0, 6) % (9 * lowest)));
    const taken = await tx.selectFrom("games").select("id").where("code", "=", code).executeTakeFirst();
    if (taken === undefined) return code;
  }
}
