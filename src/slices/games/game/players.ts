/** Loads, stores and deletes the rows of players and their answers. */

import type { Kysely } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import type { InCourse } from "#slices/courses/api.ts";
import { staffKeys } from "#slices/question-bank/api.ts";
import { type ScoredAnswer, scoreAnswer } from "../rules/points.ts";
import { checkAnswer, loadQuestions, type Question, timeLimitMs } from "../rules/questions.ts";
import { simulateAnswer, simulatedName } from "../rules/simulated.ts";
import { questionsMax } from "../schema.ts";
import type { GameAnswersTable, GamePlayersTable, GamesTable, GamesTables } from "../tables.ts";
import type { GameHead } from "./games.ts";

type Db = Kysely<GamesTables>;

const rowsAtOnce = 400;

/** The row of someone who has just joined. */
export function newPlayerRow(
  game: Pick<GameHead, "id" | "course_id">,
  player: Pick<GamePlayersTable, "id" | "name"> & Partial<GamePlayersTable>,
): GamePlayersTable {
  return {
    course_id: game.course_id,
    game_id: game.id,
    person_id: null,
    simulated: false,
    team: null,
    time_percent: 100,
    removed: false,
    number: 0,
    active_at: 0,
    finished_at: null,
    ...player,
  };
}

/** One person's row in a game, if they have joined. */
export function playerRow(db: Db, gameId: string, personId: string) {
  return db
    .selectFrom("game_players")
    .selectAll()
    .where("person_id", "=", personId)
    .where("game_id", "=", gameId)
    .executeTakeFirst();
}

/** All of one player's answers, in order. */
export function answerRows(db: Db, player: GamePlayersTable): Promise<GameAnswersTable[]> {
  return db
    .selectFrom("game_answers")
    .selectAll()
    .where("game_id", "=", player.game_id)
    .where("player_id", "=", player.id)
    .orderBy("number")
    .execute();
}

/** The row for an answer to question `number`. */
export function newAnswerRow(
  player: GamePlayersTable,
  number: number,
  answer: ScoredAnswer,
): GameAnswersTable {
  return {
    game_id: player.game_id,
    player_id: player.id,
    number,
    person_id: player.person_id,
    response: answer.response,
    fraction: answer.fraction,
    points: answer.points,
    bonus: answer.bonus,
    streak: answer.streak,
    elapsed_ms: answer.elapsedMs,
  };
}

/** A stored answer with its feedback. Its points are never calculated again. */
export function storedAnswer(row: GameAnswersTable, { variant }: Question): ScoredAnswer {
  const { fraction, points, bonus, streak, elapsed_ms: elapsedMs } = row;
  const { response } = row;
  const feedback = variant === null ? "" : checkAnswer(variant, response).feedback;
  return { response, fraction, points, bonus, streak, elapsedMs, feedback };
}

/** The sum of each player's points, by their id. With `before`, only of the questions before that one. */
export async function loadTotals(db: Db, gameId: string, before?: number): Promise<Map<string, number>> {
  const rows = await db
    .selectFrom("game_answers")
    .select(({ fn }) => ["player_id", fn.sum("points").as("points")])
    .where("game_id", "=", gameId)
    .$if(before !== undefined, (query) => query.where("number", "<", before ?? 0))
    .groupBy("player_id")
    .execute();
  return new Map(rows.map((row) => [row.player_id, Number(row.points)]));
}

/** Adds the simulated players of a new game. In homework they play right away, so that there is someone to beat. */
export async function addSimulatedPlayers(
  { tx, now, newId, found }: Step<GamesTables> & { readonly found: InCourse },
  game: GamesTable,
): Promise<void> {
  const { settings } = game;
  const isHomework = game.pace === "homework";
  const fitting = isHomework ? Math.floor(rowsAtOnce / (game.question_count + 1)) : Infinity;
  const players = Array.from({ length: Math.min(settings.simulatedPlayers, fitting) }, (_, index) =>
    newPlayerRow(game, {
      id: newId(),
      name: simulatedName(index),
      simulated: true,
      team: settings.teamCount === 0 ? null : index % settings.teamCount,
      finished_at: isHomework ? now : null,
    }),
  );
  if (players.length === 0) return;
  await tx.insertInto("game_players").values(players).execute();
  if (!isHomework) return;
  const questions = await loadQuestions(tx, game.questions, staffKeys(found));
  for (const [index, player] of players.entries()) {
    let streak = 0;
    const answers = questions.map((question, at) => {
      const limitMs = timeLimitMs(question, settings);
      const { answer, elapsedMs } = simulateAnswer(question, { index, seed: `${game.id} ${at}`, limitMs });
      const scored = scoreAnswer(question, answer, {
        settings,
        elapsedMs,
        timeFactor: 1,
        streak,
        isSimulated: true,
      });
      streak = scored.streak;
      return newAnswerRow(player, at + 1, scored);
    });
    await tx.insertInto("game_answers").values(answers).execute();
  }
}

/** Deletes one player with their answers, and returns the number of rows. */
export async function dropPlayer(tx: Db, player: Pick<GamePlayersTable, "id" | "game_id">): Promise<number> {
  const { numDeletedRows } = await tx
    .deleteFrom("game_answers")
    .where("game_id", "=", player.game_id)
    .where("player_id", "=", player.id)
    .executeTakeFirstOrThrow();
  await tx.deleteFrom("game_players").where("id", "=", player.id).execute();
  return Number(numDeletedRows) + 1;
}

/** Deletes some players of a course, with their answers. Returns whether there were any. */
export async function dropSomePlayers(tx: Db, courseId: string): Promise<boolean> {
  const players = await tx
    .selectFrom("game_players")
    .select(["id", "game_id"])
    .where("course_id", "=", courseId)
    .limit(50)
    .execute();
  let rows = 0;
  for (const player of players) if (rows < rowsAtOnce - questionsMax) rows += await dropPlayer(tx, player);
  return rows > 0;
}
