import type { Kysely } from "kysely";
import { z } from "zod";
import { allowIf } from "#kernel/declare/policy.ts";
import { gradesOfRemoval, removeActivity } from "#slices/activities/api.ts";
import { manages, teaches } from "#slices/courses/api.ts";
import { gameDeleted } from "../events.ts";
import { gameRoom } from "../live/room.ts";
import { gameRows } from "../policy.ts";
import { gameIdField } from "../schema.ts";
import { type GamesTables, job, operation } from "../tables.ts";
import { dropSomePlayers } from "./players.ts";

/** Players who are still connected are sent away. A job deletes the answers, because there can be very many. */
export const deleteGame = operation({
  name: "games.deleteGame",
  summary: "Deletes a game with its players, its answers and its column in the gradebook.",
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
    const {
      found: { row },
      tx,
      emit,
      enqueue,
    } = context;
    await removeActivity(context, row);
    await dropGame(tx, row.id);
    await enqueue(dropPlayersJob, { gameId: row.id });
    emit(gameDeleted, { gameId: row.id, courseId: row.course_id });
    return {};
  },
});

/** Deletes the row of a game and closes its room. Its players stay for the caller to delete. */
export async function dropGame(tx: Kysely<GamesTables>, id: string): Promise<void> {
  await tx.deleteFrom("games").where("id", "=", id).execute();
  await gameRoom.reload(tx, id);
}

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
