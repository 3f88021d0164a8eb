/** Reads reviews, and says how far a student is with theirs. */

import { hasPassed, type Time } from "#base/time.ts";
import { gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { loadAttempt, type Submitter } from "#slices/assignments/api.ts";
import { dueAfter } from "../rounds/rounds.ts";
import type { ReviewState } from "../schema.ts";
import type { ReviewsTable, ReviewsTables, RoundsTable } from "../tables.ts";

const headColumns = [
  "id",
  "round_id",
  "reviewer_id",
  "submission_id",
  "attempt",
  "is_extra",
  "assigned_at",
  "submitted_at",
  "hidden_at",
] as const;
/** A review without its texts. */
export type ReviewHead = Pick<ReviewsTable, (typeof headColumns)[number]>;

/** What a submitted review becomes when the work is erased. It still earns points, but its words may quote the work. */
export const emptiedReview = { submission_id: "", comment: "", levels: [], scores: {}, notes: [] };

export const selectReviews = (database: Database) =>
  tablesOf<ReviewsTables>(database).selectFrom("peer_reviews").select(headColumns).orderBy("id");

/** A review is started once it's tied to an attempt. */
export function stateOf({ attempt, submitted_at, hidden_at }: ReviewHead): ReviewState {
  if (submitted_at === null) return attempt === null ? "to_do" : "started";
  return hidden_at === null ? "submitted" : "hidden";
}

/** Whether any student has opened a classmate's work. */
export async function hasStartedReviews(database: Database, roundId: string): Promise<boolean> {
  const started = selectReviews(database).where("round_id", "=", roundId).where("attempt", "is not", null);
  return (await started.limit(1).execute()).length > 0;
}

/** A submitted review is final, so that what its readers saw can be reported. */
export function requireUnsubmitted({ submitted_at }: ReviewHead): void {
  if (submitted_at !== null)
    throw new Refusal("already_submitted", "You've already submitted this review, so you can't change it.");
}

/** Students get the submitted reviews of the attempts that they had a part in. */
export async function isReceivedBy(
  database: Database,
  review: ReviewHead,
  personId: string,
): Promise<boolean> {
  if (stateOf(review) !== "submitted") return false;
  return (
    (await loadAttempt(database, review.submission_id, review.attempt))?.authorIds.includes(personId) === true
  );
}

/** The reviews of the submission that counts for this student. */
export async function receivedReviews(
  database: Database,
  student: Submitter | undefined,
): Promise<ReviewHead[]> {
  if (!student?.submissionId) return [];
  const reviews = await selectReviews(database).where("submission_id", "=", student.submissionId).execute();
  return gather(reviews, async (review) =>
    (await isReceivedBy(database, review, student.studentId)) ? [review] : [],
  );
}

/** How far one student is with their reviews in a round, without optional ones. Null if they have none. */
export function progressOf(round: ActivityRow, reviews: readonly ReviewHead[], now: Time) {
  const required = reviews.filter(({ is_extra }) => !is_extra);
  if (required.length === 0) return null;
  const times = required.flatMap(({ submitted_at }) => submitted_at ?? []);
  const finishedAt = times.length === required.length ? Math.max(...times) : null;
  const dueAt = dueAfter(round, Math.max(...required.map(({ assigned_at }) => assigned_at)));
  const counted = required.filter((review) => stateOf(review) === "submitted").length;
  return {
    assigned: required.length,
    submitted: times.length,
    dueAt,
    finishedAt,
    isOverdue: finishedAt === null && hasPassed(dueAt, now),
    isLate: finishedAt !== null && finishedAt > dueAt,
    hundredths: Math.round((round.points_max_hundredths * counted) / required.length),
  };
}

/** `progressOf` for these students in these rounds, with one query. */
export async function loadProgress(
  database: Database,
  rounds: readonly RoundsTable[],
  studentIds: readonly string[],
  now: number,
) {
  const reviews =
    rounds.length === 0 || studentIds.length === 0
      ? []
      : await selectReviews(database)
          .where("reviewer_id", "in", studentIds)
          .where(
            "round_id",
            "in",
            rounds.map(({ id }) => id),
          )
          .execute();
  const byKey = Map.groupBy(reviews, (review) => gradeKey(review.round_id, review.reviewer_id));
  return (round: RoundsTable, studentId: string) =>
    progressOf(round, byKey.get(gradeKey(round.id, studentId)) ?? [], now);
}
