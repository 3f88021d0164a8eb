import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GamesTables } from "../tables.ts";

/** Games have no drafts, so every one counts. */
export const gameParts = courseParts(async (database, courseId) => {
  const games = await tablesOf<GamesTables>(database)
    .selectFrom("games")
    .select("graded")
    .distinct()
    .where("course_id", "=", courseId)
    .execute();
  return { games: games.length > 0, grades: games.some(({ graded }) => graded) };
});
