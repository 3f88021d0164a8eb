import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { loadAttempt, recordSeenWork } from "#slices/assignments/api.ts";
import { prepareCopies } from "../files/files.ts";
import { startsReview } from "../policy.ts";
import { loadRound } from "../rounds/rounds.ts";
import { reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { recordReviews } from "./facts.ts";

/** Ties the review to the latest attempt, so that a resubmission can't change the paper under its notes. */
export const startReview = operation({
  name: "reviews.startReview",
  summary: "Starts one of your reviews. You can then read the work, but no longer change your own.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ reviewId: reviewIdField }),
  output: z.object({}),
  policy: startsReview,
  refusals: { withdrawn: "failed_precondition" },
  async handle(context) {
    const {
      found: { row, parent },
      tx,
    } = context;
    if (row.attempt !== null) return {};
    const { course_id, submission_id } = row;
    const work = await loadAttempt(tx, submission_id, null);
    if (work === null)
      throw new Refusal("withdrawn", "This work was just withdrawn. Check your reviews again in a minute.");
    const { attempt, files } = work;
    await tx.updateTable("peer_reviews").set({ attempt }).where("id", "=", row.id).execute();
    await recordSeenWork(tx, (await loadRound(tx, parent)).assignment.row, row.reviewer_id, context.now);
    await recordReviews(tx, row.round_id, [row.reviewer_id]);
    if (parent.anonymous) await prepareCopies(context, { course_id, submission_id, attempt }, files);
    return {};
  },
});
