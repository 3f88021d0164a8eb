/** Tells practice which questions the games keep secret, and which they have revealed. */
import { tablesOf } from "#engines/store/port.ts";
import { itemUses, type UseState } from "#slices/items/api.ts";
import { frozenQuestions, isOver, itemIdsIn } from "../game/games.ts";
import type { GamesTable, GamesTables } from "../tables.ts";

export const itemsInGames = itemUses(async (database, { courseId, now }) => {
  const games = await tablesOf<GamesTables>(database)
    .selectFrom("games")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  return games.map((game) => ({
    title: game.title,
    // A live game that ended early didn't ask the rest.
    itemIds: itemIdsIn(frozenQuestions(game).slice(0, game.question_count)),
    pools: [],
    ...stateOf(game, now),
  }));
});

function stateOf(game: GamesTable, now: number): UseState {
  if (isOver(game, now)) return { state: "revealed", askedAt: game.created_at };
  return { state: game.graded === 1 ? "reserved" : "open" };
}
