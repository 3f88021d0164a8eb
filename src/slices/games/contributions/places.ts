/** Where people come across games: in search,  in notifications and in explanations of access. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { editionOf, idsOf, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { activityThing, dueFor, dueSoon } from "#slices/activities/api.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { gameAssigned, gameCreated, gameDeleted, gameUpdated } from "../events.ts";
import { getGame } from "../game/get-game.ts";
import { updateGame } from "../game/update-game.ts";
import { gameSubject as about } from "../subjects.ts";
import type { GamesTables } from "../tables.ts";

const { kind } = about;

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
    const games = await activityThing(about).named(database, ids);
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
    when: dueSoon(about),
    mail: "at_once",
    line: (title) => `Game closes soon: ${title}`,
    because: "you haven't finished a game yet",
    dueFor,
  }),
];
