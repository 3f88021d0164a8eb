import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { seesGame } from "../policy.ts";
import { gameIdField, ListedGame } from "../schema.ts";
import { operation } from "../tables.ts";
import { listedGame } from "./listed-games.ts";

export const getGame = operation({
  name: "games.getGame",
  summary: "Shows a game's title, settings and code, without its questions.",
  kind: "read",
  input: z.strictObject({ gameId: gameIdField }),
  output: ListedGame,
  policy: seesGame,
  handle: ({ found: { row }, actor, db, now }) => listedGame(db, row, { actor, now: exactTime(now) }),
});
