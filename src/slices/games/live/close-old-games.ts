/** Ends games that their host has left, and frees the codes of games that are over. */

import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { gameFinished } from "../events.ts";
import { saveStage } from "../game/games.ts";
import { isItem } from "../rules/questions.ts";
import type { GamesTables } from "../tables.ts";
import { finalColumns } from "./phases.ts";
import { gameRoom } from "./room.ts";

/** Long enough for a break in a lecture. A game in its lobby waits forever, so that it can be prepared. */
const idleMsMax = 3 * hourMs;
const gamesAtOnce = 50;

export const closeOldGames = scheduleFor<GamesTables>()({
  name: "games.closeOldGames",
  everyMs: hourMs / 4,
  async run({ read, write, now }) {
    const idle = (db: Kysely<GamesTables>) =>
      db
        .selectFrom("games")
        .selectAll()
        .where("code", "is not", null)
        .where("phase", "!=", "lobby")
        .where("phase_started_at", "<", now - idleMsMax)
        .limit(gamesAtOnce)
        .execute();
    const { length } = await read(idle);
    if (length > 0)
      await write(async (step) => {
        for (const game of await idle(step.tx)) await close(step, game);
      });
    return length === gamesAtOnce;
  },
});

async function close({ tx, emit }: Step<GamesTables>, game: GamesTables["games"]): Promise<void> {
  const columns = { code: null, ...finalColumns(game, game.questions.map(isItem)) };
  await saveStage({ tx, emit }, game.id, columns);
  await gameRoom.reload(tx, game.id);
  if (game.phase !== "podium") emit(gameFinished, { gameId: game.id, courseId: game.course_id });
}
