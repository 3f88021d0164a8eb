/** How far students are with the reviews that they have to write, for their standing. What the reviews say never counts. */

import type { Database } from "#engines/store/port.ts";
import type { FactSource } from "#slices/activities/api.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { progressOf, selectReviews } from "./reviews.ts";

export const reviewFacts: FactSource = async (database, round, studentIds) => {
  const reviews = await selectReviews(database)
    .where("reviewer_id", "in", studentIds)
    .where("round_id", "=", round.id)
    .execute();
  return [...Map.groupBy(reviews, (review) => review.reviewer_id)].map(([studentId, own]) => {
    const is_started = own.some(({ attempt }) => attempt !== null);
    const progress = progressOf(round, own, 0);
    if (progress === null) return [studentId, { is_started }];
    const { dueAt: own_due_at, finishedAt, submitted, hundredths } = progress;
    // Partial points only count after the due date, so that submitting the first of several reviews doesn't lower a student's total.
    if (finishedAt === null)
      return [
        studentId,
        { is_started, own_due_at, partial_hundredths: round.graded && submitted > 0 ? hundredths : null },
      ];
    const grade = round.graded ? { hundredths, graded_at: finishedAt, released_at: 0 } : {};
    return [studentId, { is_started, own_due_at, is_submitted: true, submitted_at: finishedAt, ...grade }];
  });
};

/** Call it after every change to these students' reviews. */
export const recordReviews = (tx: Database, roundId: string, reviewerIds: Iterable<string>) =>
  recordFacts(tx, reviewFacts, roundId, reviewerIds);
