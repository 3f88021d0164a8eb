/** Answers in games count toward skills: those of ungraded homework immediately, and the others when the game is over. */

import { type CourseEvidence, learningEvidence } from "#contributions/evidence.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { withActivities } from "#slices/activities/api.ts";
import { gameDeleted, gameFinished, gameUpdated, homeworkAnswered } from "../events.ts";
import { loadMarksShownFrom } from "../results/results.ts";
import { isItem } from "../rules/questions.ts";
import { gameSubject } from "../subjects.ts";
import type { GamesTables } from "../tables.ts";

export const gameEvidence = learningEvidence({
  kind: "game",
  about: gameSubject,
  changes: [
    on([homeworkAnswered], ({ courseId, studentId }) => ({ courseId, studentIds: [studentId] })),
    on([gameFinished, gameUpdated, gameDeleted], ({ courseId }) => ({ courseId })),
  ],
  async ofStudents(database, { courseIds, studentIds }) {
    const db = tablesOf<GamesTables>(database);
    const rows = await db
      .selectFrom("game_players as player")
      .innerJoin("game_answers as answer", (join) =>
        join.onRef("answer.game_id", "=", "player.game_id").onRef("answer.player_id", "=", "player.id"),
      )
      .select(["player.game_id", "player.person_id", "player.active_at", "player.finished_at"])
      .select(["answer.player_id", "answer.number", "answer.fraction"])
      .where("player.person_id", "in", studentIds)
      // Filter by game instead of by the player's course, because the index on the course also contains every guest.
      .where("player.game_id", "in", db.selectFrom("games").select("id").where("course_id", "in", courseIds))
      .where("player.removed", "=", false)
      .$narrowType<{ person_id: string }>()
      .execute();
    if (rows.length === 0) return [];
    const games = await db
      .selectFrom("games")
      .selectAll()
      .where("id", "in", [...new Set(rows.map((row) => row.game_id))])
      .execute();
    const byGame = Map.groupBy(rows, (row) => row.game_id);
    const played = await withActivities(db, games);
    const shownFrom = await loadMarksShownFrom(db, played);
    return played.flatMap((game) => {
      const { questions } = game;
      return (byGame.get(game.id) ?? []).flatMap((row): CourseEvidence | [] => {
        const question = questions[row.number - 1];
        if (question === undefined || !isItem(question) || row.fraction === null) return [];
        return {
          courseId: game.course_id,
          studentId: row.person_id,
          id: answerIdOf(row),
          taskId: question.itemId,
          at: game.pace === "homework" ? (row.finished_at ?? row.active_at) : game.phase_started_at,
          credit: row.fraction,
          shownFrom: shownFrom(game.id),
          subjectId: game.id,
        };
      });
    });
  },
});

/** Answers have no time of their own, so their ids keep them in order. */
export function answerIdOf(row: { readonly player_id: string; readonly number: number }): string {
  return `${row.player_id}/${String(row.number).padStart(4, "0")}`;
}
