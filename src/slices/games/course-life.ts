/** Games are played once, so they aren't copied with a course. An export has them as drafts that no one has played. */

import { z } from "zod";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { largeRowsAtOnce } from "#kernel/declare/step.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { currentItems, imageIdsIn } from "#slices/question-bank/api.ts";
import { itemIdsIn, notPlayed, selectGames } from "./game/games.ts";
import { dropSomePlayers } from "./game/players.ts";
import { gameRoom } from "./live/room.ts";
import { isItem, isPlayable } from "./rules/questions.ts";
import { GamePace, gamesMax, questionsMax } from "./schema.ts";
import { FrozenQuestion } from "./stored-values.ts";
import { gameSubject } from "./subjects.ts";
import type { GamesTables } from "./tables.ts";
import { gamesTables } from "./tables.ts";

const games = activityPartFor<GamesTables>()({
  about: gameSubject,
  choice: null,
  table: "games",
  portable: {
    max: gamesMax,
    columns: rowSchema(gamesTables.games, {
      pace: GamePace,
      questions: z.array(FrozenQuestion).min(1).max(questionsMax),
      code: reset(null),
      practice_of: reset(null),
      phase: reset("lobby"),
      number: reset(0),
      phase_started_at: reset(0),
      locked: reset(false),
      // No one in the importing course has agreed that the game may reveal the questions of graded work.
      confirmed_work: reset<string[]>([]),
    }).extend({ published: reset(false), ended_at: reset(null) }),
    // It repeats the questions that a class has missed.
    isExported: ({ practice_of }) => practice_of === null,
    async adapt({ tx, courseId, note }, row) {
      const items = await currentItems(tx, courseId, itemIdsIn(row.questions));
      const questions = row.questions.map((question) => {
        if (!isItem(question)) return question;
        const item = items.get(question.itemId);
        if (item === undefined || !isPlayable(item.content))
          throw new Refusal(
            "failed_precondition",
            "One of its questions is missing, or no longer fits a game.",
          );
        return { ...question, version: item.version, imageIds: imageIdsIn(item.content) };
      });
      note("It arrives unplayed. Students see it once you start it.");
      return { ...row, questions, pace: row.settings.pace };
    },
  },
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
      // Keep the original's creation time, which dates the confirmation. No one has agreed to reveal work that became graded after that.
      created_at: original.created_at,
    };
  },
});

export const gamesLife = courseLifeFor<GamesTables>()({
  parts: [games],
  async purge({ tx }, courseId) {
    // Games first, so that no room can add players afterward.
    const rows = await selectGames(tx).where("course_id", "=", courseId).limit(largeRowsAtOnce).execute();
    for (const { id } of rows) {
      await tx.deleteFrom("games").where("id", "=", id).execute();
      await gameRoom.reload(tx, id);
    }
    return rows.length > 0 || dropSomePlayers(tx, courseId);
  },
});
