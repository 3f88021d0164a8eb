import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { annotationFields, requireFittingShape } from "#slices/assignments/api.ts";
import { loadWork } from "../files/files.ts";
import { writesReview } from "../policy.ts";
import { notesLengthMax, reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireUnsubmitted } from "./reviews.ts";

/** Adds a note, or replaces the one with this id. No one else sees it before the review is submitted. */
export const saveReviewNote = operation({
  name: "reviews.saveReviewNote",
  summary: "Adds or changes a highlight, comment or drawing in your review.",
  kind: "command",
  audience: "live",
  input: z.strictObject({ reviewId: reviewIdField, ...annotationFields }),
  output: z.object({}),
  policy: writesReview,
  refusals: { already_submitted: "failed_precondition", annotations_full: "failed_precondition" },
  async handle({ input: { reviewId, ...note }, found, tx, skipAudit }) {
    skipAudit();
    requireUnsubmitted(found.row);
    requireFittingShape(note.shape);
    const { textSha256, files } = await loadWork(tx, found);
    if (note.sha256 !== textSha256 && !files.some(({ sha256 }) => sha256 === note.sha256))
      throw invalidField("sha256", "This submission has no such file or text.");
    const byId = new Map([...found.row.notes, note].map((each) => [each.annotationId, each]));
    const notes = [...byId.values()];
    if (JSON.stringify(notes).length > notesLengthMax)
      throw new Refusal("annotations_full", "This submission has no room for more notes. Delete some first.");
    await tx.updateTable("peer_reviews").set({ notes }).where("id", "=", reviewId).execute();
    return {};
  },
});
