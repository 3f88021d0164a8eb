/** Which questions of a game most players missed. The report and the practice both ask here. */
import type { Kysely } from "kysely";
import { isAmong } from "#slices/courses/api.ts";
import type { GamesTables } from "../tables.ts";

/** The numbers of the questions for which at least half of the answers weren't fully correct, in order. */
export async function loadMissed(
  db: Kysely<GamesTables>,
  gameId: string,
  among?: ReadonlySet<string>,
): Promise<number[]> {
  const rows = await db
    .selectFrom("game_answers as answer")
    .innerJoin("game_players as player", "player.id", "answer.player_id")
    .select(({ fn }) => [
      "answer.number",
      fn.countAll().as("answered"),
      fn.countAll().filterWhere("fraction", "<", 1).as("missed"),
    ])
    .where("answer.game_id", "=", gameId)
    .where("player.removed", "=", false)
    .where(isAmong("player.person_id", among))
    .groupBy("answer.number")
    .orderBy("answer.number")
    .execute();
  return rows
    .filter(({ answered, missed }) => 2 * Number(missed) >= Number(answered))
    .map(({ number }) => number);
}
