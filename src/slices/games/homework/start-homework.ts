import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { courseTimeFactor } from "#slices/quizzes/api.ts";
import { withOwnDate } from "../game/games.ts";
import { dropPlayer, newPlayerRow, playerRow } from "../game/players.ts";
import { playsHomework } from "../policy.ts";
import { gameFacts } from "../results/results.ts";
import { isOwnName, nameKey, nameRefusals, requireAllowedName } from "../rules/names.ts";
import { gameIdField, playerNameField } from "../schema.ts";
import { operation } from "../tables.ts";
import { playRefusals, requireGameKeys, requireNotOver } from "./progress.ts";

/** Homework is played once, so a second call changes nothing. Only finished practice starts again. */
export const startHomework = operation({
  name: "games.startHomework",
  summary: "Starts a game that you play on your own. The time for its first question starts now.",
  kind: "command",
  input: z.strictObject({ gameId: gameIdField, name: playerNameField }),
  output: z.object({}),
  policy: playsHomework,
  audience: async ({ database, actor, input }) =>
    isOwnName(input.name, (await personById(database, personOf(actor).personId))?.name) ? "none" : "live",
  refusals: { ...playRefusals, ...nameRefusals },
  async handle({ input: { name }, found, actor, tx, now, newId, slices }) {
    const row = await withOwnDate(tx, found.row, changedBy(actor));
    const { personId } = personOf(actor);
    requireNotOver(row, now);
    await requireGameKeys({ database: tx, actor, now, slices }, found);
    const earlier = await playerRow(tx, row.id, personId);
    if (earlier !== undefined && (row.practice_of === null || earlier.finished_at === null)) return {};
    if (earlier !== undefined) await dropPlayer(tx, earlier);
    const others = await tx.selectFrom("game_players").select("name").where("game_id", "=", row.id).execute();
    const key = nameKey(name);
    requireAllowedName(name, {
      accountName: (await personById(tx, personId))?.name ?? null,
      isTaken: others.some((other) => nameKey(other.name) === key),
    });
    const player = newPlayerRow(row, {
      id: newId(),
      person_id: personId,
      name,
      time_percent: Math.round(100 * (await courseTimeFactor(tx, row.course_id, personId))),
      number: 1,
      active_at: now,
    });
    await tx.insertInto("game_players").values(player).execute();
    await recordFacts(tx, gameFacts, row.id, [personId]);
    return {};
  },
});
