import type { Kysely } from "kysely";
import { z } from "zod";
import { allowIf } from "#kernel/declare/policy.ts";
import { gradesOfRemoval, trashActivity } from "#slices/activities/api.ts";
import { manages, teaches } from "#slices/courses/api.ts";
import { gameRoom } from "../live/room.ts";
import { gameRows } from "../policy.ts";
import { gameIdField } from "../schema.ts";
import { type GamesTables, job, operation } from "../tables.ts";
import { dropSomePlayers } from "./players.ts";

/** Players who are still connected are sent away. */
export const deleteGame = operation({
  name: "games.deleteGame",
  summary: "Moves a game to the trash, with its answers and its column in the gradebook.",
  replacedBy: "activities.deleteActivity",
  kind: "command",
  input: z.strictObject({ gameId: gameIdField }),
  output: z.object({}),
  policy: gameRows.policy(
    "teaches the game's course, and manages it if the game is graded",
    ({ row, access }) =>
      row.graded
        ? allowIf(manages(access), "Only instructors of the course can delete a graded game.")
        : allowIf(teaches(access), "Only people who teach the course can do this."),
  ),
  changesGrades: gradesOfRemoval,
  async handle(context) {
    await trashActivity(context, context.found.row);
    return {};
  },
});

/** Deletes the row of a game and closes its room. Its players stay for the caller to delete. */
export async function dropGame(tx: Kysely<GamesTables>, id: string): Promise<void> {
  await tx.deleteFrom("games").where("id", "=", id).execute();
  await gameRoom.reload(tx, id);
}

/** Only 0.4 started this job. It stays until the release after 0.5, because an updated school can still have one waiting. */
export const dropPlayersJob = job({
  name: "games.dropPlayers",
  title: "Delete the answers of a game",
  inputSchema: z.object({ gameId: z.string() }),
  async run({ input, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write(({ tx }) => dropSomePlayers(tx, "game_id", input.gameId));
    return {};
  },
});
