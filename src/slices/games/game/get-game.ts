import { z } from "zod";
import { changedBy, teaches } from "#slices/courses/api.ts";
import { seesGame } from "../policy.ts";
import { loadResults } from "../results/results.ts";
import { gameIdField, ListedGame } from "../schema.ts";
import { operation } from "../tables.ts";
import { listedGame } from "./games.ts";

export const getGame = operation({
  name: "games.getGame",
  summary: "Shows a game's title, settings and code, without its questions.",
  kind: "read",
  input: z.strictObject({ gameId: gameIdField }),
  output: ListedGame,
  policy: seesGame,
  async handle({ found: { row, access }, actor, db, now }) {
    const personId = changedBy(actor);
    const own = (await loadResults(db, [row], [personId]))(row, personId);
    return listedGame(row, { canHost: teaches(access), own, now });
  },
});
