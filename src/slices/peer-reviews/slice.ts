/** Peer review. See the README. */

import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import { loadAttempt } from "#slices/assignments/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { allocateReviews, noteChanges } from "./allocation/checks.ts";
import { reviewKind } from "./contributions/kind.ts";
import { moderatedReviews } from "./contributions/moderated.ts";
import { reviewNotifications } from "./contributions/notifications.ts";
import { reviewsLife } from "./course-life.ts";
import { downloadReviewedFile } from "./files/download-reviewed-file.ts";
import { copyFile } from "./files/files.ts";
import { migrations } from "./migrations.ts";
import { followSubmissions, reviewsPerson } from "./person-life.ts";
import { getReview } from "./review/get-review.ts";
import { hideReview } from "./review/hide-review.ts";
import { removeReviewNote } from "./review/remove-review-note.ts";
import { saveReviewNote } from "./review/save-review-note.ts";
import { startReview } from "./review/start-review.ts";
import { submitReview } from "./review/submit-review.ts";
import { findReviewRound } from "./rounds/find-review-round.ts";
import { getReviewOverview } from "./rounds/get-review-overview.ts";
import { getReviewRound } from "./rounds/get-review-round.ts";
import { listMyReviews } from "./rounds/list-my-reviews.ts";
import { roundSubject } from "./rounds/rounds.ts";
import { setReviewRound } from "./rounds/set-review-round.ts";
import { type ReviewsTable, reviewsTables } from "./tables.ts";

export const peerReviewsSlice = {
  name: "reviews",
  grpcService: "ReviewsService",
  uses: ["identity", "courses", "activities", "grading", "assignments", "moderation"],
  summary: "Peer review: students read and comment on each other's submissions.",
  operations: [
    setReviewRound,
    findReviewRound,
    getReviewRound,
    getReviewOverview,
    listMyReviews,
    startReview,
    getReview,
    downloadReviewedFile,
    saveReviewNote,
    removeReviewNote,
    submitReview,
    hideReview,
  ],
  withinSections: [
    {
      reason: "Settings, and lists that are filtered by `visibleStudents`.",
      only: [findReviewRound, getReviewRound, getReviewOverview],
    },
    {
      reason: "Reviews of their students' work. A reviewer from another section isn't named.",
      only: [getReview, downloadReviewedFile, hideReview],
      students: async ({ row }: FoundRow<ReviewsTable>, { database }) =>
        (await loadAttempt(database, row.submission_id, row.attempt))?.authorIds ?? [],
    },
  ],
  migrations,
  tables: reviewsTables,
  things: [activityThing(roundSubject)],
  subscribers: [noteChanges, followSubmissions],
  schedules: [allocateReviews],
  jobs: [copyFile],
  course: reviewsLife,
  person: reviewsPerson,
  contributes: [...reviewNotifications, reviewKind, moderatedReviews],
} as const satisfies Slice;
