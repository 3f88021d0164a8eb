/** Games are played once, so they aren't copied with a course. Their quizzes and questions are. */

import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { largeRowsAtOnce } from "#kernel/declare/step.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { dropGame } from "./game/delete-game.ts";
import { notPlayed, selectGames } from "./game/games.ts";
import { dropSomePlayers } from "./game/players.ts";
import { isItem } from "./rules/questions.ts";
import { gameSubject } from "./subjects.ts";
import type { GamesTables } from "./tables.ts";

const games = activityPartFor<GamesTables>()({
  about: gameSubject,
  choice: "quizzes",
  isCopied: () => false,
  table: "games",
  async change(step, copy, original) {
    const questions = copy.questions.map((question) => {
      const isShared = !isItem(question) || step.newIdOf(question.itemId) === question.itemId;
      return isShared ? question : { ...question, itemId: step.newIdOf(question.itemId), version: 1 };
    });
    const scored_count = questions.filter(isItem).length;
    return {
      ...(await notPlayed(step, copy.settings)),
      questions,
      question_count: questions.length,
      scored_count,
      points_max_hundredths: 100 * scored_count,
      // No one has agreed that it may reveal what became graded work since then.
      created_at: original.created_at,
    };
  },
});

export const gamesLife = courseLifeFor<GamesTables>()({
  parts: [games],
  async purge({ tx }, courseId) {
    // Games first, so that no room can add players afterward.
    const rows = await selectGames(tx).where("course_id", "=", courseId).limit(largeRowsAtOnce).execute();
    for (const { id } of rows) await dropGame(tx, id);
    return rows.length > 0 || dropSomePlayers(tx, "course_id", courseId);
  },
});
