/** Builds a live game from its rows, at the first connection and after a takeover. */

import type { Kysely } from "kysely";
import { staffKeys } from "#slices/question-bank/api.ts";
import { type GameHead, gameById } from "../game/games.ts";
import { loadTotals, storedAnswer } from "../game/players.ts";
import { loadQuestions, type Question } from "../rules/questions.ts";
import type { GamesTables } from "../tables.ts";
import { expectAnswers, rankPlayers, settleQuestion } from "./phases.ts";
import { addPlayer, currentQuestion, type LiveGame } from "./state.ts";

type Db = Kysely<GamesTables>;

/** Null if there is no such game, or it's homework. */
export async function loadGame(db: Db, id: string): Promise<LiveGame | null> {
  const row = await gameById(db, id);
  if (row === undefined || row.pace === "homework") return null;
  const game = emptyGame(row, await loadQuestions(db, row.questions, staffKeys("system")));
  const players = await db
    .selectFrom("game_players")
    .selectAll()
    .where("game_id", "=", id)
    .orderBy("id")
    .execute();
  for (const player of players) addPlayer(game, player);
  if (row.number === 0) {
    if (row.phase === "podium") rankPlayers(game);
    return game;
  }
  // Restore the game as it was when the question opened, then replay what has happened since.
  await loadStandings(db, game);
  await loadAnswers(db, game);
  if (row.phase === "question") expectAnswers(game);
  else if (row.phase !== "countdown") settleQuestion(game);
  return game;
}

/** A game without its players. */
export function emptyGame(row: GameHead, questions: readonly Question[]): LiveGame {
  const { settings } = row;
  return {
    row,
    settings,
    questions,
    members: new Map(),
    names: new Map(),
    players: [],
    teamSizes: Array.from({ length: settings.teamCount }, () => 0),
    present: new Set(),
    presentHosts: new Set(),
    muted: new Set(),
    answered: 0,
    awaited: new Map(),
    simulated: [],
    reveal: null,
    top: [],
    teams: [],
    rankedCount: 0,
  };
}

async function loadStandings(db: Db, game: LiveGame): Promise<void> {
  const { id, number } = game.row;
  if (number === 1) return;
  const totals = await loadTotals(db, id, number);
  const lastScored = game.questions.slice(0, number - 1).findLastIndex(({ variant }) => variant !== null) + 1;
  const rows = await answersTo(db, id, lastScored).select(["player_id", "streak"]).execute();
  const streaks = new Map(rows.map((row) => [row.player_id, row.streak]));
  for (const player of game.players) {
    player.points = totals.get(player.row.id) ?? 0;
    player.streak = streaks.get(player.row.id) ?? 0;
  }
  rankPlayers(game);
}

async function loadAnswers(db: Db, game: LiveGame): Promise<void> {
  const rows = await answersTo(db, game.row.id, game.row.number).selectAll().execute();
  const byPlayer = new Map(rows.map((row) => [row.player_id, row]));
  for (const player of game.players) {
    const row = byPlayer.get(player.row.id);
    if (row === undefined) continue;
    player.answer = storedAnswer(row, currentQuestion(game));
    game.answered += 1;
  }
}

function answersTo(db: Db, gameId: string, number: number) {
  return db.selectFrom("game_answers").where("game_id", "=", gameId).where("number", "=", number);
}
