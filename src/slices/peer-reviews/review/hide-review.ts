import { z } from "zod";
import { setHidden } from "../contributions/moderated.ts";
import { moderatesReview } from "../policy.ts";
import { reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Does what a moderator's decision does, without waiting for a report. */
export const hideReview = operation({
  name: "reviews.hideReview",
  summary: "Hides a review from the authors of the work, or shows it again. A hidden review earns no points.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({ reviewId: reviewIdField, hidden: z.boolean().default(true) }),
  output: z.object({}),
  policy: moderatesReview,
  changesGrades: ({ found: { courseId, row } }) => ({ courseId, activityIds: [row.round_id] }),
  async handle({ input, found: { row }, tx, now }) {
    await setHidden({ tx, now }, row, input.hidden);
    return {};
  },
});
