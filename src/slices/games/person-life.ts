/** A player's name and answers belong to them. Guests have no account, so theirs go with the game. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { dropPlayer, playerRow } from "./game/players.ts";
import { gameRoom } from "./live/room.ts";
import { exportedPlays } from "./results/export-plays.ts";
import type { GamesTables } from "./tables.ts";

const erasePlayer = rowErasureFor<GamesTables>()(async ({ tx, count }, [id = ""]) => {
  const player = await tx.selectFrom("game_players").selectAll().where("id", "=", id).executeTakeFirst();
  if (player === undefined) return false;
  count({ rows: await dropPlayer(tx, player) });
  await gameRoom.reload(tx, player.game_id);
  return false;
});

const ofPlayer = { theirs: ["person_id"], shown: { by: exportedPlays.name } } as const;

export const gamesPerson = personLifeFor<GamesTables>()({
  sections: [exportedPlays],
  tables: {
    games: { key: ["id"], authored: ["updated_by"] },
    game_players: { ...ofPlayer, key: ["id"], unique: [["person_id", "game_id"]], erase: erasePlayer },
    game_answers: { ...ofPlayer, key: ["game_id", "player_id", "number"] },
  },
  /** One game at a time, so that its room can be told. If both accounts played it, the one that is kept counts. */
  async merge({ tx }, { from, into }) {
    const player = await tx
      .selectFrom("game_players")
      .selectAll()
      .where("person_id", "=", from)
      .executeTakeFirst();
    if (player === undefined) return false;
    if ((await playerRow(tx, player.game_id, into)) !== undefined) await dropPlayer(tx, player);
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
