import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { homeworkAnswered } from "../events.ts";
import { withOwnDate } from "../game/games.ts";
import { newAnswerRow } from "../game/players.ts";
import { playsHomework } from "../policy.ts";
import { gameFacts } from "../results/results.ts";
import { answerRefusals, scoreAnswer, tooLate } from "../rules/points.ts";
import { GameAnswer } from "../rules/views.ts";
import { gameIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import {
  delayMs,
  loadProgress,
  numberField,
  playRefusals,
  requireGameKeys,
  requireNotOver,
} from "./progress.ts";

/** `getHomework` then shows the reveal. */
export const answerHomework = operation({
  name: "games.answerHomework",
  summary: "Answers the current question of a game that you play on your own.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ gameId: gameIdField, number: numberField, answer: GameAnswer }),
  output: z.object({}),
  policy: playsHomework,
  refusals: {
    ...answerRefusals,
    ...playRefusals,
    too_early: "failed_precondition",
    already_answered: "failed_precondition",
  },
  async handle({ input: { number, answer }, found, actor, tx, now, emit, skipAudit, slices }) {
    const row = await withOwnDate(tx, found.row, changedBy(actor));
    requireNotOver(row, now);
    const { personId } = personOf(actor);
    await requireGameKeys({ database: tx, actor, now, slices }, found);
    const progress = await loadProgress(tx, row, personId, now);
    if (progress === null || number > progress.player.number)
      throw new Refusal("too_early", "This question isn't open yet.");
    const { player, phase, question, streak } = progress;
    if (number === player.number && progress.answer !== null)
      throw new Refusal("already_answered", "You've already answered this question.");
    if (number < player.number || phase !== "question") throw tooLate();
    const scored = scoreAnswer(question, answer, {
      settings: row.settings,
      elapsedMs: Math.max(0, now - player.active_at - delayMs),
      timeFactor: player.time_percent / 100,
      streak,
    });
    await tx
      .insertInto("game_answers")
      .values(newAnswerRow(player, number, scored))
      .execute();
    if (number === row.question_count)
      await tx.updateTable("game_players").set({ finished_at: now }).where("id", "=", player.id).execute();
    await recordFacts(tx, gameFacts, row.id, [personId]);
    emit(homeworkAnswered, { gameId: row.id, courseId: row.course_id, studentId: personId });
    skipAudit();
    return {};
  },
});
