import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { isBlankAnnotation, loadRubric } from "#slices/assignments/api.ts";
import { ChosenLevelInput, criteriaMax, gradeByRubric, toHundredths } from "#slices/grading/api.ts";
import { reviewSubmitted } from "../events.ts";
import { loadWork } from "../files/files.ts";
import { writesReview } from "../policy.ts";
import { commentLengthMax, reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { recordReviews } from "./facts.ts";
import { requireUnsubmitted } from "./reviews.ts";

/** Also works after the due date, because late feedback is better than none. It never changes the author's grade. */
export const submitReview = operation({
  name: "reviews.submitReview",
  summary: "Sends your review, with its notes, to the authors of the work.",
  kind: "command",
  input: z.strictObject({
    reviewId: reviewIdField,
    comment: z.string().max(commentLengthMax).meta({ description: "Plain text." }),
    levels: z
      .array(ChosenLevelInput)
      .max(criteriaMax)
      .default([])
      .meta({ description: "One for each criterion, if the assignment has a rubric." }),
  }),
  output: z.object({}),
  policy: writesReview,
  refusals: { already_submitted: "failed_precondition" },
  async handle({ input, found, tx, now, emit }) {
    const { row, parent } = found;
    requireUnsubmitted(row);
    const comment = input.comment.trim();
    if (comment === "") throw invalidField("comment", "Write a comment for the author.");
    const { chosen } = gradeByRubric(
      (await loadRubric(tx, parent.assignment_id))?.criteria ?? [],
      input.levels,
    );
    const scores = Object.fromEntries(
      chosen.map(({ criterionId, points }) => [criterionId, toHundredths(points)]),
    );
    const notes = row.notes.filter((note) => !isBlankAnnotation(note.shape, note.comment));
    await tx
      .updateTable("peer_reviews")
      .set({
        submitted_at: now,
        comment,
        levels: chosen,
        scores,
        notes,
      })
      .where("id", "=", row.id)
      .execute();
    await recordReviews(tx, parent.id, [row.reviewer_id]);
    const { authorIds } = await loadWork(tx, found);
    emit(reviewSubmitted, { roundId: parent.id, courseId: parent.course_id, reviewId: row.id, authorIds });
    return {};
  },
});
