/** How people did in games. Lists, the gradebook, due work and reminders all ask here. */

import { present } from "#base/assert.ts";
import { gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { FactSource } from "#slices/activities/api.ts";
import { courseStaff } from "#slices/courses/api.ts";
import type { GameHead } from "../game/games.ts";
import { selectGames, withLastDates } from "../game/games.ts";
import type { GamesTables } from "../tables.ts";

export interface Result {
  readonly points: number;
  /** What counts in the gradebook: 100 for each correct answer, however slow. */
  readonly hundredths: number;
  /** Null while their homework is unfinished. */
  readonly finishedAt: number | null;
}

/** Whether players may see their stored points. During a live game, those include the open question. */
const showsResults = ({ pace, phase }: Pick<GameHead, "pace" | "phase">): boolean =>
  pace === "homework" || phase === "podium";

/** Whether it hides which answers were right while it's played, because that gives the key to classmates. */
export const hidesMarks = ({ pace, graded }: GameHead): boolean => pace === "homework" && graded;

/** By game, the time from which players may know which of their answers were right. Infinity if no such time is known. */
export async function loadMarksShownFrom(database: Database, games: readonly GameHead[]) {
  const times = new Map(games.filter(showsResults).map(({ id }) => [id, 0]));
  for (const game of await withLastDates(database, games.filter(hidesMarks)))
    times.set(game.id, game.closes_at ?? Infinity);
  return (gameId: string): number => times.get(gameId) ?? Infinity;
}

/** Loads the results of these people in these games. There is none for someone who didn't play or was removed. */
export async function loadResults(
  database: Database,
  games: readonly GameHead[],
  personIds: readonly string[],
): Promise<(game: GameHead, personId: string) => Result | undefined> {
  const gameIds = games.filter(showsResults).map(({ id }) => id);
  if (gameIds.length === 0 || personIds.length === 0) return () => undefined;
  const rows = await tablesOf<GamesTables>(database)
    .selectFrom("game_players as player")
    .leftJoin("game_answers as answer", (join) =>
      join.onRef("answer.game_id", "=", "player.game_id").onRef("answer.player_id", "=", "player.id"),
    )
    .select(["player.game_id", "player.person_id", "player.finished_at"])
    .select(({ fn }) => [fn.sum("answer.points").as("points"), fn.sum("answer.fraction").as("correct")])
    .where("player.person_id", "in", personIds)
    .where("player.game_id", "in", gameIds)
    .where("player.removed", "=", false)
    .groupBy(["player.game_id", "player.person_id", "player.finished_at"])
    .execute();
  const byKey = new Map(
    rows.map((row) => [gradeKey(row.game_id, present(row.person_id, "guests weren't asked for")), row]),
  );
  return (game, personId) => {
    const row = byKey.get(gradeKey(game.id, personId));
    return (
      row && {
        points: Number(row.points),
        hundredths: Math.round(100 * Number(row.correct)),
        finishedAt: game.pace === "homework" ? row.finished_at : game.phase_started_at,
      }
    );
  };
}

/** One point for each question. Speed and streaks never count. Homework that is unfinished when it closes counts as it is. */
export const gameFacts: FactSource = async (database, activity, personIds) => {
  const row = await selectGames(database).where("id", "=", activity.id).executeTakeFirst();
  if (row === undefined) return [];
  const game = { ...row, ...activity };
  const resultOf = await loadResults(database, [game], personIds);
  const players = await tablesOf<GamesTables>(database)
    .selectFrom("game_players")
    .select("person_id")
    .where("game_id", "=", game.id)
    .where("person_id", "in", personIds)
    .execute();
  // Staff who try a game have no grade in it, and haven't started it for the class.
  const staff = await courseStaff(database, activity.course_id);
  const students = players.filter(({ person_id }) => !staff.some((id) => id === person_id));
  return students.map(({ person_id }) => {
    const personId = present(person_id, "guests weren't asked for");
    const result = resultOf(game, personId);
    if (result === undefined) return [personId, { is_started: true }];
    const { hundredths, finishedAt } = result;
    if (finishedAt === null)
      return [personId, { is_started: true, is_in_progress: true, partial_hundredths: hundredths }];
    const grade = game.graded ? { hundredths, graded_at: finishedAt, released_at: 0 } : {};
    return [personId, { is_started: true, is_submitted: true, submitted_at: finishedAt, ...grade }];
  });
};
