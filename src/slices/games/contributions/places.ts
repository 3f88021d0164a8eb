/** Where people come across games: in search,  in notifications and in explanations of access. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { idsOf } from "#kernel/declare/indexed-source.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { dueFor, dueSoon, searchableTitles } from "#slices/activities/api.ts";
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

export const indexedGames = searchableTitles(about, {
  changed: on([gameCreated, gameUpdated, gameDeleted], ({ gameId }) => gameId),
  idsAfter: idsOf<GamesTables>()("games"),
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
