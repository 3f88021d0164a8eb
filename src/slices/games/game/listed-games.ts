/** Games as one person sees them, without their questions. */

import { present } from "#base/assert.ts";
import type { Database } from "#engines/store/port.ts";
import { type Actor, changedBy } from "#kernel/declare/actor.ts";
import { extensionsOf, knownTo, termsOf } from "#slices/activities/api.ts";
import { courseNames, loadAccessByCourse, loadAssigned, takesPart, teaches } from "#slices/courses/api.ts";
import { hidesMarks, loadResults } from "../results/results.ts";
import type { ListedGame } from "../schema.ts";
import { type GameHead, gameTiming, isOver } from "./games.ts";

interface Viewer {
  readonly actor: Actor;
  readonly now: number;
}

/** Leaves out the games that the viewer can't see. */
export async function listedGames(
  database: Database,
  rows: readonly GameHead[],
  { actor, now }: Viewer,
): Promise<ListedGame[]> {
  const courseIds = [...new Set(rows.map((row) => row.course_id))];
  const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
  const courses = await courseNames(database, courseIds);
  const personId = changedBy(actor);
  const resultOf = await loadResults(database, rows, [personId]);
  const extensions = await extensionsOf(database, { ownerId: personId });
  const assigned = await loadAssigned(database, courseIds, [personId]);
  return (await knownTo({ database, actor }, rows)).flatMap((game) => {
    const { closesAt } = termsOf(gameTiming, game, assigned.of(game.id, personId), extensions).dates;
    const row = { ...game, closes_at: closesAt };
    const access = accessByCourse.get(row.course_id);
    if (access === undefined || !takesPart(access)) return [];
    const own = resultOf(row, personId);
    const isFinished = own?.finishedAt !== null;
    // A running total would tell whether the last answer was right.
    const { points = 0, hundredths = 0 } =
      ((isFinished || !hidesMarks(row) || isOver(row, now)) && own) || {};
    return {
      gameId: row.id,
      courseId: row.course_id,
      courseTitle: courses.get(row.course_id)?.title ?? "",
      title: row.title,
      settings: row.settings,
      questionCount: row.question_count,
      scoredCount: row.scored_count,
      code: isOver(row, now) ? null : row.code,
      hasStarted: row.phase !== "lobby",
      isOver: isOver(row, now),
      isGraded: row.graded,
      isPractice: row.practice_of !== null,
      closesAt: row.closes_at,
      createdAt: row.created_at,
      version: row.version,
      canHost: teaches(access),
      own: own === undefined ? null : { points, correct: hundredths / 100, isFinished },
    };
  });
}

/** One game that a policy has already allowed. */
export async function listedGame(database: Database, row: GameHead, viewer: Viewer): Promise<ListedGame> {
  return present((await listedGames(database, [row], viewer))[0], "the viewer takes part in the course");
}
