import { z } from "zod";
import { idField } from "#slices/courses/api.ts";
import { operation, turnTexts } from "../tables.ts";
import { ownsTurn } from "./policy.ts";
import { Rating } from "./schema.ts";

/** Rates an answer that you got. Instructors see ratings and comments with the question. */
export const rateAnswer = operation({
  name: "tutor.rateAnswer",
  summary: "Says whether an answer from the tutor helped you.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({
    turnId: idField("the question and its answer"),
    rating: Rating.optional().meta({ description: "Leave out to remove your rating and comment." }),
    comment: z.string().trim().max(1_000).default("").meta({ description: "What was wrong or missing." }),
  }),
  output: z.object({}),
  policy: ownsTurn,
  async handle({ input: { turnId, rating = null, comment }, tx }) {
    await tx
      .updateTable("tutor_turns")
      .set(await turnTexts.encrypt(tx, turnId, { rating, rating_comment: rating === null ? "" : comment }))
      .where("id", "=", turnId)
      .execute();
    return {};
  },
});
