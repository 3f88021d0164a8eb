import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { courseTimeFactor } from "#slices/quizzes/api.ts";
import { withOwnDate } from "../game/games.ts";
import { playerRow } from "../game/players.ts";
import { playsHomework } from "../policy.ts";
import { gameFacts } from "../results/results.ts";
import { gameIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { numberField, playRefusals, requireNotOver } from "./progress.ts";

/** The input names the question that the student is leaving, so that a double click can't skip one. There is no way back. */
export const continueHomework = operation({
  name: "games.continueHomework",
  summary: "Moves on to the next question of a game that you play on your own, or to its podium.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ gameId: gameIdField, number: numberField }),
  output: z.object({}),
  policy: playsHomework,
  refusals: { game_over: playRefusals.game_over },
  async handle({ input: { number }, found: { row }, actor, tx, now, skipAudit }) {
    requireNotOver(await withOwnDate(tx, row, changedBy(actor)), now);
    const { personId } = personOf(actor);
    const player = await playerRow(tx, row.id, personId);
    skipAudit();
    if (player?.number !== number || number > row.question_count) return {};
    const finishedAt = number === row.question_count ? (player.finished_at ?? now) : null;
    const timePercent = Math.round(100 * (await courseTimeFactor(tx, row.course_id, personId)));
    await tx
      .updateTable("game_players")
      .set({ number: number + 1, active_at: now, finished_at: finishedAt, time_percent: timePercent })
      .where("id", "=", player.id)
      .execute();
    if (finishedAt !== null) await recordFacts(tx, gameFacts, row.id, [personId]);
    return {};
  },
});
