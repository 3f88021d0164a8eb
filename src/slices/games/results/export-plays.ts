/** The games that a person has played, for the export of their data. */

import { hasCome } from "#base/time.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import { withActivities } from "#slices/activities/api.ts";
import { selectGames } from "../game/games.ts";
import { answerRows } from "../game/players.ts";
import type { GamesTables } from "../tables.ts";
import { loadMarksShownFrom } from "./results.ts";

export const exportedPlays = personSectionFor<GamesTables>()({
  name: "games-played",
  title: "Games played",
  async page({ db, personId, now }, { limit, offset }) {
    const players = await db
      .selectFrom("game_players")
      .selectAll()
      .where("person_id", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    const ids = ["", ...players.map((player) => player.game_id)];
    const games = await withActivities(db, await selectGames(db).where("id", "in", ids).execute(), {
      inTrash: true,
    });
    const shownFrom = await loadMarksShownFrom(db, games);
    const rows = [];
    for (const player of players) {
      const answers = (await answerRows(db, player)).map((answer) => ({
        question: answer.number,
        ...answer.response,
        milliseconds: answer.elapsed_ms,
        ...(hasCome(shownFrom(player.game_id), now)
          ? { credit: answer.fraction, points: answer.points }
          : {}),
      }));
      rows.push({
        game: games.find(({ id }) => id === player.game_id)?.title ?? "",
        name: player.name,
        timePercent: player.time_percent,
        answers,
      });
    }
    return { rows };
  },
});
