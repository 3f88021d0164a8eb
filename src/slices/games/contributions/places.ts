/** Where people come across games: in search, on the calendar, in notifications and in explanations of access. */

import { calendarDates } from "#contributions/calendar.ts";
import { notification } from "#contributions/notifications.ts";
import type { Database } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { editionOf, idsOf, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { audienceOfCourse, courseTimeZone, takesPart } from "#slices/courses/api.ts";
import { gameAssigned, gameCreated, gameDeleted, gameUpdated } from "../events.ts";
import { gamesByIds, selectGames } from "../game/games.ts";
import { getGame } from "../game/get-game.ts";
import { updateGame } from "../game/update-game.ts";
import { gameSubject as about } from "../subjects.ts";
import type { GamesTables } from "../tables.ts";
import { dueGames, loadWork } from "./work.ts";

const { kind } = about;

export const gameThing: ThingKind = {
  kind,
  named: async (database, ids) =>
    new Map(
      (await gamesByIds(database, ids)).map(({ id, title, course_id }) => [
        id,
        { title, courseId: course_id },
      ]),
    ),
};

export const gameActs = actsOn({
  kind,
  acts: [
    { act: "see", operation: getGame, input: ({ id }) => ({ gameId: id }) },
    { act: "change", operation: updateGame, input: ({ id }) => ({ gameId: id, version: 1 }) },
  ],
});

/** Only titles, so that neither search nor the tutor can reveal what a game asks. */
export const indexedGames = searchable({
  kind,
  path: about.path,
  changed: on([gameCreated, gameUpdated, gameDeleted], ({ gameId }) => gameId),
  idsAfter: idsOf<GamesTables>()("games"),
  async changes(database, ids) {
    const games = await gameThing.named(database, ids);
    return ids.map((sourceId): SourceChange => {
      const { title, courseId } = games.get(sourceId) ?? {};
      if (title === undefined || courseId == null) return { kind, sourceId, change: "remove" };
      const entries = [{ place: "", title, heading: "", body: "" }];
      const audiences = [audienceOfCourse(courseId)];
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences,
        entries,
        edition: editionOf(title),
      };
    });
  },
  readable: async (viewing, ids) =>
    new Map(
      [...(await about.seenBy(viewing, ids))].map(([id, game]) => [
        id,
        { ...game, edition: editionOf(game.title) },
      ]),
    ),
});

export const datedGames = calendarDates({
  about,
  async between({ database, courses, from, to, limit }) {
    const courseIds = courses.filter(({ access }) => takesPart(access)).map(({ courseId }) => courseId);
    const games = courseIds.length === 0 ? [] : await dueGames(database, courseIds);
    return games
      .filter(({ closes_at: at }) => at !== null && at >= from && at < to)
      .slice(0, limit)
      .map((game) => ({
        id: game.id,
        courseId: game.course_id,
        title: game.title,
        isDraft: false,
        dates: { due: game.closes_at },
        version: game.version,
        updatedAt: game.updated_at,
      }));
  },
});

export const gameNotifications = [
  notification({
    kind: "game_assigned",
    about,
    when: on([gameAssigned], ({ courseId, gameId: id }) => ({ courseId, id, to: { roles: ["student"] } })),
    mail: "digest",
    line: (title) => `New game to play: ${title}`,
    because: "you're a student in the course",
    dueFor,
  }),
  notification({
    kind: "game_due_soon",
    about,
    when: {
      async dates(database, { from, to, limit }) {
        const games = await selectGames(database)
          .where("closes_at", ">", from)
          .where("closes_at", "<=", to)
          .clearOrderBy()
          .orderBy("closes_at")
          .limit(limit)
          .execute();
        return games.map((game) => ({ id: game.id, courseId: game.course_id, dueAt: game.closes_at ?? to }));
      },
      async owing(database, { id, dueAt }, studentIds) {
        const [game] = await gamesByIds(database, [id]);
        if (game?.closes_at !== dueAt) return [];
        const workOf = await loadWork(database, [game], studentIds, dueAt - 1);
        return studentIds.filter((studentId) => workOf(game, studentId).finishedAt === null);
      },
    },
    mail: "at_once",
    line: (title) => `Game closes soon: ${title}`,
    because: "you haven't finished a game yet",
    dueFor,
  }),
];

async function dueFor(database: Database, _personId: string, ids: readonly string[]) {
  const dates = new Map<string, { at: number; timeZone: string }>();
  for (const { id, course_id, closes_at: at } of await gamesByIds(database, ids))
    if (at !== null) dates.set(id, { at, timeZone: await courseTimeZone(database, course_id) });
  return dates;
}
