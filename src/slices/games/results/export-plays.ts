/** The games that a person has played, for the export of their data. */

import { personSectionFor } from "#kernel/declare/person-life.ts";
import { anyActivitiesById } from "#slices/activities/api.ts";
import { answerRows } from "../game/players.ts";
import type { GamesTables } from "../tables.ts";
import { showsResults } from "./results.ts";

export const exportedPlays = personSectionFor<GamesTables>()({
  name: "games-played",
  title: "Games played",
  async page({ db, personId }, { limit, offset }) {
    const players = await db
      .selectFrom("game_players")
      .innerJoin("games", "games.id", "game_players.game_id")
      .selectAll("game_players")
      .select(["pace", "phase"])
      .where("person_id", "=", personId)
      .orderBy("game_players.id")
      .limit(limit)
      .offset(offset)
      .execute();
    const games = await anyActivitiesById(
      db,
      players.map((player) => player.game_id),
    );
    const rows = [];
    for (const player of players) {
      const answers = (await answerRows(db, player)).map((answer) => ({
        question: answer.number,
        ...answer.response,
        milliseconds: answer.elapsed_ms,
        ...(showsResults(player) ? { credit: answer.fraction, points: answer.points } : {}),
      }));
      rows.push({
        game: games.get(player.game_id)?.title ?? "",
        name: player.name,
        timePercent: player.time_percent,
        answers,
      });
    }
    return { rows };
  },
});
