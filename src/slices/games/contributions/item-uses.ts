/** Which questions the games keep secret, and which they have revealed. */

import type { SqlBool } from "kysely";
import type { Time } from "#base/time.ts";
import type { UseState } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { ActivityKind } from "#slices/activities/api.ts";
import { withActivities } from "#slices/activities/api.ts";
import { isOver, itemIdsIn, withLastDates } from "../game/games.ts";
import type { GamesTable, GamesTables } from "../tables.ts";

export const itemsInGames: Required<ActivityKind>["questions"] = async (database, { courseId, now }) => {
  const rows = await tablesOf<GamesTables>(database)
    .selectFrom("games")
    .selectAll()
    .select(({ exists, selectFrom }) =>
      exists(
        selectFrom("game_players")
          .select("game_id")
          .whereRef("game_id", "=", "games.id")
          .where("person_id", "is not", null),
      ).as("was_played"),
    )
    .where("course_id", "=", courseId)
    // Leave out practice games. They never end, so they would keep the questions that the class missed secret forever.
    .where("practice_of", "is", null)
    .orderBy("id")
    .execute();
  const all = await withActivities(database, rows, { inTrash: true });
  const games = await withLastDates(
    database,
    all.map((game) => ({ ...game, deleted_at: null })),
  );
  // A rehearsal with simulated players has shown the class nothing, and neither has homework that no one played.
  const counted = games.filter((game) => game.was_played || game.graded || !isOver(game, now));
  return counted.map((game) => ({
    id: game.id,
    title: game.title,
    pendingSince: game.graded && !isOver(game, now) ? game.updated_at : null,
    // A live game that ended early didn't ask the rest.
    itemIds: itemIdsIn(game.questions.slice(0, game.question_count)),
    pools: [],
    ...stateOf(game, now),
  }));
};

function stateOf(game: GamesTable & { readonly was_played: SqlBool }, now: Time): UseState {
  if (game.was_played && isOver(game, now)) return { state: "revealed", askedAt: game.created_at };
  return { state: game.graded ? "reserved" : "open" };
}
