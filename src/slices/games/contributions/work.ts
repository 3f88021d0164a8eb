/** Games in the gradebook, and homework with a due date among a student's work. */
import { present } from "#base/assert.ts";
import { gradedWork, gradeKey, type StudentGrade, ungraded } from "#contributions/grades.ts";
import { launchable } from "#contributions/launchable.ts";
import { dueWork, lastActive, type WorkState } from "#contributions/work.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { joinedAt } from "#slices/courses/api.ts";
import { gameFinished, gameUpdated, homeworkAnswered } from "../events.ts";
import { type GameHead, gameById, isOver, selectGames } from "../game/games.ts";
import { loadResults, showsResults } from "../results/results.ts";
import { isItem, loadQuestions } from "../rules/questions.ts";
import { gameSubject } from "../subjects.ts";
import type { GamesTables } from "../tables.ts";
import { itemsInGames } from "./item-uses.ts";

/** How far students are with games. Homework that is unfinished when it closes counts as it is. */
export async function loadWork(
  database: Database,
  games: readonly GameHead[],
  personIds: readonly string[],
  now: number,
) {
  const resultOf = await loadResults(database, games, personIds);
  const since = await joinedAt(database, {
    courseIds: [...new Set(games.map((game) => game.course_id))],
    personIds,
  });
  return (game: GameHead, personId: string) => {
    const result = resultOf(game, personId);
    const hasEnded = isOver(game, now);
    const finishedAt = result?.finishedAt ?? (result !== undefined && hasEnded ? game.closes_at : null);
    // Missing a live game is no missing work: the student may have been ill, or have played as a guest.
    const isExpected = game.closes_at !== null && since(game.course_id, personId) < game.closes_at;
    const state = ((): WorkState => {
      if (finishedAt !== null) return game.graded ? "graded" : "submitted";
      if (hasEnded) return isExpected ? "missing" : "closed";
      return result === undefined ? "to_do" : "draft";
    })();
    return {
      state,
      finishedAt,
      isExpected,
      hundredths: finishedAt === null ? null : (result?.hundredths ?? 0),
    };
  };
}

async function gradedGames(database: Database, courseId: string): Promise<GameHead[]> {
  const games = await selectGames(database)
    .where("course_id", "=", courseId)
    .where("graded", "=", true)
    .execute();
  return games.filter((game) => game.scored_count > 0).reverse();
}

/** Guests and simulated players get no grade, so they don't count. */
async function hasBeenPlayed(database: Database, gameId: string): Promise<boolean> {
  const player = await tablesOf<GamesTables>(database)
    .selectFrom("game_players")
    .select("id")
    .where("game_id", "=", gameId)
    .where("person_id", "is not", null)
    .limit(1)
    .executeTakeFirst();
  return player !== undefined;
}

/** One point for each question. Speed and streaks never count. */
export const gameColumns = gradedWork({
  about: gameSubject,
  gradingPath: gameSubject.path,
  questions: itemsInGames,
  inCourse: async (database, courseId) =>
    (await gradedGames(database, courseId)).map((game) => ({
      id: game.id,
      title: game.title,
      hundredthsMax: game.scored_count * 100,
      dueAt: game.closes_at,
      missingAfter: game.closes_at,
      closesAt: game.phase === "podium" ? game.phase_started_at : game.closes_at,
      hasColumn: showsResults(game),
      showsKeys: true,
      isStarted: () => hasBeenPlayed(database, game.id),
      async loadText() {
        const row = present(await gameById(database, game.id), "it was just listed");
        const questions = await loadQuestions(database, row.questions.filter(isItem));
        return questions.map(({ shown }) => shown.text).join("\n\n");
      },
    })),
  async grades(database, { courseId, studentIds, now }) {
    const games = await gradedGames(database, courseId);
    const workOf = await loadWork(database, games, studentIds, now);
    const grades = new Map<string, StudentGrade>();
    for (const game of games)
      for (const studentId of studentIds) {
        const { hundredths, finishedAt, isExpected } = workOf(game, studentId);
        const isSubmitted = finishedAt !== null;
        const grade = {
          ...ungraded,
          hundredths,
          gradedAt: finishedAt,
          isReleased: isSubmitted,
          isSubmitted,
          submittedAt: finishedAt,
          isExpected,
        };
        grades.set(gradeKey(game.id, studentId), grade);
      }
    return grades;
  },
});

export const launchableGames = launchable({
  about: gameSubject,
  async idsIn({ database }, courseId) {
    const games = await selectGames(database).where("course_id", "=", courseId).execute();
    return games.filter((game) => game.practice_of === null).map(({ id }) => id);
  },
  gradeEvents: [gameFinished, gameUpdated, homeworkAnswered],
});

/** Homework with a due date. */
export const dueGames = (database: Database, courseIds: readonly string[]): Promise<GameHead[]> =>
  selectGames(database).where("course_id", "in", courseIds).where("closes_at", "is not", null).execute();

export const dueHomework = dueWork({
  about: gameSubject,
  async ofPerson(database, { personId, courseIds, now }) {
    const games = await dueGames(database, courseIds);
    const workOf = await loadWork(database, games, [personId], now);
    return games.map((game) => {
      const { state, finishedAt } = workOf(game, personId);
      return {
        id: game.id,
        courseId: game.course_id,
        title: game.title,
        state,
        dueAt: game.closes_at,
        untilAt: game.closes_at,
        isOwnDate: false,
        receivedAt: finishedAt,
        hidesNames: false,
      };
    });
  },
  async progress(database, { courseId, studentIds, excused, now }) {
    const games = await dueGames(database, [courseId]);
    const workOf = await loadWork(database, games, studentIds, now);
    const students = studentIds.map((studentId) => {
      const expected = games
        .filter(({ id }) => !excused.has(gradeKey(id, studentId)))
        .map((game) => workOf(game, studentId))
        .filter(({ state }) => state !== "closed");
      const finished = expected.flatMap(({ finishedAt }) => finishedAt ?? []);
      const work = {
        expected: expected.length,
        submitted: finished.length,
        late: 0,
        missing: expected.filter(({ state }) => state === "missing").length,
        lastSubmittedAt: finished.length === 0 ? null : Math.max(...finished),
      };
      return [studentId, work] as const;
    });
    return { students: new Map(students), unnamed: 0 };
  },
});

/** Playing any game counts as being active. */
export const lastPlayed = lastActive(async (database, courseId) => {
  const rows = await tablesOf<GamesTables>(database)
    .selectFrom("game_players")
    .select(({ fn }) => ["person_id", fn.max("active_at").as("at")])
    .where("course_id", "=", courseId)
    .where("person_id", "is not", null)
    .groupBy("person_id")
    .execute();
  return new Map(rows.map((row) => [row.person_id ?? "", Number(row.at)]));
});
