/** A player's name and answers belong to them. Guests have no account, so theirs go with the game. */
import type { Kysely } from "kysely";
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { answerRows, dropPlayer, playerRow } from "./game/players.ts";
import { gameRoom } from "./live/room.ts";
import { exportedPlays } from "./results/export-plays.ts";
import type { GamePlayersTable, GamesTables } from "./tables.ts";

const erasePlayer = rowErasureFor<GamesTables>()(async ({ tx, count }, [id = ""]) => {
  const player = await tx.selectFrom("game_players").selectAll().where("id", "=", id).executeTakeFirst();
  if (player === undefined) return false;
  count({ rows: await dropPlayer(tx, player) });
  await gameRoom.reload(tx, player.game_id);
  return false;
});

/**
 * Whether `one` did better than `other`, by what counts in the gradebook. With the same number of correct answers, finished
 * homework wins.
 */
async function didBetter(
  db: Kysely<GamesTables>,
  one: GamePlayersTable,
  other: GamePlayersTable,
): Promise<boolean> {
  if (one.removed !== other.removed) return !one.removed;
  const correct = async (player: GamePlayersTable) =>
    (await answerRows(db, player)).reduce((sum, { fraction }) => sum + (fraction ?? 0), 0);
  const lead = (await correct(one)) - (await correct(other));
  return lead === 0 ? one.finished_at !== null && other.finished_at === null : lead > 0;
}

export const gamesPerson = personLifeFor<GamesTables>()({
  sections: [exportedPlays],
  erase: { game_players: erasePlayer },
  /** One game at a time, so that its room can be told. If both accounts played it, the better result counts. */
  async merge({ tx }, { from, into }) {
    const player = await tx
      .selectFrom("game_players")
      .selectAll()
      .where("person_id", "=", from)
      .executeTakeFirst();
    if (player === undefined) return false;
    const kept = await playerRow(tx, player.game_id, into);
    if (kept !== undefined) await dropPlayer(tx, (await didBetter(tx, player, kept)) ? kept : player);
    for (const table of ["game_players", "game_answers"] as const)
      await tx
        .updateTable(table)
        .set({ person_id: into })
        .where("person_id", "=", from)
        .where("game_id", "=", player.game_id)
        .execute();
    await gameRoom.reload(tx, player.game_id);
    return true;
  },
});
