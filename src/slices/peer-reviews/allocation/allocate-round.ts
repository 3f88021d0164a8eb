/** Brings the reviews of one round up to date with its class. */

import { hash } from "node:crypto";
import { uuidv4 } from "#base/ids.ts";
import { msUntilNext } from "#kernel/declare/recheck.ts";
import type { Step } from "#kernel/declare/step.ts";
import { atTimeOfDeadline } from "#slices/activities/api.ts";
import { loadContributors, loadSubmitters } from "#slices/assignments/api.ts";
import { studentIdsOf } from "#slices/courses/api.ts";
import { extraReviewsRequested, reviewsAssigned } from "../events.ts";
import { mayReview } from "../policy.ts";
import { recordReviews } from "../review/facts.ts";
import { selectReviews, stateOf } from "../review/reviews.ts";
import { dueAfter, type LoadedRound } from "../rounds/rounds.ts";
import type { ReviewsTables } from "../tables.ts";
import { allocate, type Change } from "./allocate.ts";

const changesPerStep = 100;

/** Returns when to do it again: now if there is more, at the next deadline, or null if only an event can change anything. */
export async function allocateRound(step: Step<ReviewsTables>, round: LoadedRound): Promise<number | null> {
  const { tx, now, random } = step;
  const studentIds = [...(await studentIdsOf(tx, round.course_id))];
  const submitters = await loadSubmitters(tx, round.assignment, studentIds);
  // Students don't know the ids of their classmates' submissions, so they can't work out this order.
  const ready = submitters
    .filter((each) => mayReview(each, now))
    .map((each) => ({ ...each, order: hash("sha256", each.submissionId) + each.studentId }))
    .sort((one, other) => (one.order < other.order ? -1 : 1));
  const reviews = await selectReviews(tx).where("round_id", "=", round.id).execute();
  // A student whose due date has moved couldn't continue their reviews, so their time starts again.
  const deadlineOf = new Map(submitters.map(({ studentId, deadline }) => [studentId, deadline ?? 0]));
  const postponed = reviews.filter(
    (row) => row.submitted_at === null && row.assigned_at < (deadlineOf.get(row.reviewer_id) ?? 0),
  );
  for (const { id, reviewer_id } of postponed.slice(0, changesPerStep))
    await tx
      .updateTable("peer_reviews")
      .set({ assigned_at: deadlineOf.get(reviewer_id) ?? now })
      .where("id", "=", id)
      .execute();
  await recordReviews(
    tx,
    round.id,
    postponed.slice(0, changesPerStep).map((row) => row.reviewer_id),
  );
  if (postponed.length > 0) return now;

  const changes = allocate({
    reviewsEach: round.reviews_each,
    reviewers: new Map(ready.map(({ studentId, submissionId }) => [studentId, submissionId])),
    contributors: await loadContributors(tx, round.assignment, studentIds),
    pairings: reviews.map((row) => ({
      id: row.id,
      reviewerId: row.reviewer_id,
      submissionId: row.submission_id,
      state: stateOf(row),
      isExtra: row.is_extra,
      isOverdue: row.submitted_at === null && now > dueAfter(round, row.assigned_at),
    })),
    // A random id, because a normal id contains its creation time, which would tell an author that their reviewer was late.
    newId: () => uuidv4(random(16)),
  })
    .take(changesPerStep)
    .toArray();
  // Whole days after the deadline, so that a late student's reviews are due at the usual time of day.
  const starts = new Map(
    ready.map(({ studentId, deadline }) => [studentId, atTimeOfDeadline(deadline, now)]),
  );
  await apply(
    step,
    round,
    changes.map((each) => ({ ...each, assignedAt: starts.get(each.reviewerId) ?? now })),
  );
  if (changes.length > 0) return now;
  const deadlines = [
    ...submitters.flatMap(({ deadline }) => deadline ?? []),
    ...reviews.map((row) => dueAfter(round, row.assigned_at)),
  ];
  const waitMs = msUntilNext(
    deadlines.map((at) => at + 1),
    now,
  );
  return waitMs === null ? null : now + waitMs;
}

async function apply(
  { tx, emit }: Step<ReviewsTables>,
  round: LoadedRound,
  changes: readonly (Change & { readonly assignedAt: number })[],
): Promise<void> {
  for (const { change, id, reviewerId, submissionId, isExtra, assignedAt } of changes) {
    if (change === "remove") await tx.deleteFrom("peer_reviews").where("id", "=", id).execute();
    else if (change === "move")
      await tx
        .updateTable("peer_reviews")
        .set({ submission_id: submissionId })
        .where("id", "=", id)
        .execute();
    else
      await tx
        .insertInto("peer_reviews")
        .values({
          id,
          course_id: round.course_id,
          round_id: round.id,
          reviewer_id: reviewerId,
          submission_id: submissionId,
          is_extra: isExtra,
          assigned_at: assignedAt,
          comment: "",
          levels: [],
          scores: {},
          notes: [],
        })
        .execute();
  }
  await recordReviews(
    tx,
    round.id,
    changes.map(({ reviewerId }) => reviewerId),
  );
  const added = changes.filter(({ change }) => change === "add");
  for (const [assignedAt, some] of Map.groupBy(added, (each) => (each.isExtra ? null : each.assignedAt))) {
    const facts = {
      roundId: round.id,
      courseId: round.course_id,
      reviewerIds: [...new Set(some.map(({ reviewerId }) => reviewerId))],
    };
    if (assignedAt === null) emit(extraReviewsRequested, facts);
    else emit(reviewsAssigned, { ...facts, assignedAt });
  }
}
