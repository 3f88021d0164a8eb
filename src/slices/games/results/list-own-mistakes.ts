import { z } from "zod";
import { hasCome } from "#base/time.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { answerIdOf } from "../contributions/evidence.ts";
import { seesGame } from "../policy.ts";
import { loadQuestions } from "../rules/questions.ts";
import { gameIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadMarksShownFrom } from "./results.ts";

const OwnMistake = z
  .object({
    answerId: z.string().meta({ description: "As in `practice.listMistakes`." }),
    number: z.int().meta({ description: "Of the question, from 1." }),
    text: z.string().meta({ description: "The question, in Markdown." }),
  })
  .meta({ id: "OwnGameMistake" });

/** The questions come without their options, answers or keys. */
export const listOwnMistakes = operation({
  name: "games.listOwnMistakes",
  summary: "Lists the questions that you missed in a game.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({ gameId: gameIdField }),
  output: z.object({
    items: z.array(OwnMistake).meta({ description: "Empty until a live or graded game is over." }),
  }),
  policy: seesGame,
  async handle({ found: { row: game }, actor, db, now }) {
    const shownFrom = await loadMarksShownFrom(db, [game]);
    if (!hasCome(shownFrom(game.id), now)) return { items: [] };
    const rows = await db
      .selectFrom("game_players as player")
      .innerJoin("game_answers as answer", (join) =>
        join.onRef("answer.game_id", "=", "player.game_id").onRef("answer.player_id", "=", "player.id"),
      )
      .select(["answer.player_id", "answer.number"])
      .where("player.game_id", "=", game.id)
      .where("player.person_id", "=", personOf(actor).personId)
      .where("player.removed", "=", false)
      .where("answer.fraction", "<", 1)
      .orderBy("answer.player_id")
      .execute();
    if (rows.length === 0) return { items: [] };
    const questions = await loadQuestions(db, game.questions);
    return {
      items: questions.flatMap(({ shown: { text } }, at) => {
        const row = rows.findLast(({ number }) => number === at + 1);
        return row === undefined ? [] : { answerId: answerIdOf(row), number: row.number, text };
      }),
    };
  },
});
