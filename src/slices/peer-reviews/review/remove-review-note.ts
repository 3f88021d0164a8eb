import { z } from "zod";
import { annotationIdField } from "#slices/assignments/api.ts";
import { writesReview } from "../policy.ts";
import { reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireUnsubmitted } from "./reviews.ts";

/** An unknown id is no error, because a page can delete a note that it never managed to save. */
export const removeReviewNote = operation({
  name: "reviews.removeReviewNote",
  summary: "Deletes a highlight, comment or drawing from your review.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ reviewId: reviewIdField, annotationId: annotationIdField }),
  output: z.object({}),
  policy: writesReview,
  refusals: { already_submitted: "failed_precondition" },
  async handle({ input, found: { row }, tx, skipAudit }) {
    skipAudit();
    requireUnsubmitted(row);
    const notes = row.notes.filter(({ annotationId }) => annotationId !== input.annotationId);
    await tx.updateTable("peer_reviews").set({ notes }).where("id", "=", row.id).execute();
    return {};
  },
});
