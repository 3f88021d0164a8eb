/** Games are played once, so they aren't copied with a course. Their quizzes and questions are. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { largeRowsAtOnce } from "#kernel/declare/step.ts";
import { dropGame } from "./game/delete-game.ts";
import { selectGames } from "./game/games.ts";
import { dropSomePlayers } from "./game/players.ts";
import type { GamesTables } from "./tables.ts";

export const gamesLife = courseLifeFor<GamesTables>()({
  async purge({ tx }, courseId) {
    // Games first, so that no room can add players afterward.
    const games = await selectGames(tx).where("course_id", "=", courseId).limit(largeRowsAtOnce).execute();
    for (const { id } of games) await dropGame(tx, id);
    return games.length > 0 || dropSomePlayers(tx, "course_id", courseId);
  },
});
