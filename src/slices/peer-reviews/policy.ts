/** Who may write and read reviews. A review is the only way in which a student reads a classmate's work. */

import { hasPassed, type Time } from "#base/time.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import {
  allow,
  type Decision,
  type Denial,
  denyForbidden,
  denyNotFound,
  isPerson,
  type Question,
} from "#kernel/declare/policy.ts";
import { activityRows } from "#slices/activities/api.ts";
import { loadSubmitters, type Submitter } from "#slices/assignments/api.ts";
import { changedBy, studies, teaches } from "#slices/courses/api.ts";
import { isReceivedBy } from "./review/reviews.ts";
import { isRunning, type LoadedRound, roundSubject, roundsWith } from "./rounds/rounds.ts";
import type { ReviewsTable, ReviewsTables, RoundsTable } from "./tables.ts";

export const roundRows = activityRows<ReviewsTables>()({
  table: "review_rounds",
  noun: "peer review",
  idField: "roundId",
});
const reviewRows = roundRows.child({
  table: "peer_reviews",
  noun: "review",
  idField: "reviewId",
  parentId: (row) => row.round_id,
});

/** Students only read classmates' work once they have submitted their own, and can no longer replace it on time. */
export function mayReview(
  student: Submitter,
  now: Time,
): student is Submitter & { readonly deadline: number; readonly submissionId: string } {
  return student.submissionId !== null && student.deadline !== null && hasPassed(student.deadline, now);
}

/** Reviews would tell graders who wrote what, and who was late. */
const namesHidden: Denial = {
  ...denyForbidden(
    "This assignment is graded anonymously, so you can't see its reviews until names are shown.",
  ),
  code: "names_hidden",
};

/** People who can see the assignment. For students, only while peer review is on. */
export const seesRound = roundRows.policy(
  "can see the reviewed assignment",
  async ({ row, access }, question) =>
    teaches(access) || (await roundSubject.seenBy(question, [row.id])).has(row.id)
      ? allow
      : denyNotFound("peer review"),
);

/** People who teach the course. */
export const isStaffOfRound = roundRows.policy("teaches the peer review's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("peer review"),
);

/** Students who can see the round. */
export const takesPartInRound = roundRows.policy(
  "is a student who can see the reviewed assignment",
  async ({ row, access }, question) => {
    if (!studies(access) || !(await roundSubject.seenBy(question, [row.id])).has(row.id))
      return denyNotFound("peer review");
    const [round] = await roundsWith(question.database, "id", [row.id]);
    return round?.assignment.hidesNames && isLookedAs(question.actor) ? namesHidden : allow;
  },
);

interface FoundReview {
  readonly row: ReviewsTable;
  readonly parent: RoundsTable;
  readonly access: CourseAccess;
}
type Reader = "reviewer" | "author" | "staff";

/** The role in which someone would read a review: as its reviewer, as staff, or as an author of the work. */
export function readerOf({ row, access }: FoundReview, actor: Question<unknown>["actor"]): Reader {
  if (isPerson(actor, row.reviewer_id) && studies(access)) return "reviewer";
  return teaches(access) ? "staff" : "author";
}

function onlyAs(...readers: readonly Reader[]) {
  return async (found: FoundReview, question: Question<unknown>): Promise<Decision> => {
    const { database, actor, now } = question;
    const reader = readerOf(found, actor);
    const [round] = await roundsWith(database, "id", [found.parent.id]);
    if (round === undefined || !readers.includes(reader)) return denyNotFound("review");
    if (round.assignment.hidesNames && (reader === "staff" || isLookedAs(actor))) return namesHidden;
    if (!(await knowsOf(reader, round, found, question))) return denyNotFound("review");
    if (reader !== "reviewer") return allow;
    const [own] = await loadSubmitters(database, round.assignment, [found.row.reviewer_id]);
    return own !== undefined && mayReview(own, now)
      ? allow
      : denyForbidden("You can review once you've submitted your own work and its due date has passed.");
  };
}

/** Whether the reader may know that this review exists. Until it's submitted, a review is the reviewer's private draft. */
async function knowsOf(
  reader: Reader,
  round: LoadedRound,
  { row, access }: FoundReview,
  { database, actor }: Question<unknown>,
): Promise<boolean> {
  const isSubmitted = row.submitted_at !== null;
  if (reader === "staff") return isSubmitted;
  if (!studies(access) || !isRunning(round)) return false;
  return reader === "author"
    ? isReceivedBy(database, row, changedBy(actor))
    : isSubmitted || !isLookedAs(actor);
}

const onceStarted = { exists: ({ row }: Pick<FoundReview, "row">) => row.attempt !== null };

/** Its reviewer. */
export const startsReview = reviewRows.policy("is the reviewer", onlyAs("reviewer"));
/** Its reviewer, after starting it. */
export const writesReview = reviewRows.policy("has started the review", onlyAs("reviewer"), onceStarted);
/** Its reviewer. Once it's submitted, also the authors of the work and people who teach. */
export const seesReview = reviewRows.policy(
  "wrote the review, received it, or teaches its course",
  onlyAs("reviewer", "author", "staff"),
  onceStarted,
);
/** People who teach, once it's submitted. */
export const moderatesReview = reviewRows.policy("teaches the review's course", onlyAs("staff"));
