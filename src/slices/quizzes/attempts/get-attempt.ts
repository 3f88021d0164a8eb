import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { ItemImage, loadKeys } from "#slices/question-bank/api.ts";
import { loadReview } from "../quiz/review.ts";
import { operation } from "../tables.ts";
import { heldRefusals, requireHeld } from "./holder.ts";
import { ownsAttempt } from "./policy.ts";
import { answeredQuestions, checkedResult, imagesOf, keysWanted } from "./questions.ts";
import { AnsweredQuestion, heldFields, Scoring } from "./schema.ts";

/** The questions of an open attempt, for the tab that has it. */
export const getAttempt = operation({
  name: "quizzes.getAttempt",
  summary: "Shows the questions of your open attempt, with your saved answers.",
  kind: "read",
  priority: "high",
  returns: "blobs",
  input: z.strictObject(heldFields),
  output: z.object({
    instructions: z.string(),
    scoring: Scoring,
    questions: z.array(AnsweredQuestion),
    images: z.array(ItemImage),
  }),
  policy: ownsAttempt,
  refusals: heldRefusals,
  async handle(context) {
    const { found, db, now } = context;
    await requireHeld(db, { ...context, now: exactTime(now) });
    const { scoring } = found.row;
    const { solutions } = await loadReview({ database: db, slices: context.slices, now }, found.parent);
    const keys =
      scoring.feedback === "deferred"
        ? null
        : await loadKeys({ ...context, database: db }, await keysWanted(db, found));
    const questions = await answeredQuestions(db, found, (answer, content) => ({
      result: checkedResult(answer, content, { scoring, keys, showsSolution: solutions }),
    }));
    return {
      instructions: found.parent.instructions,
      scoring,
      questions,
      images: await imagesOf(db, found.courseId, questions),
    };
  },
});
