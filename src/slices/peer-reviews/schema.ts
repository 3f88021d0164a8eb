/** The API's types for peer review, and its limits. */
import { z } from "zod";
import { idField } from "#slices/courses/api.ts";

export const reviewsEachMax = 10;
export const daysMax = 60;
export const commentLengthMax = 10_000;
/** All notes of one review together, as JSON. */
export const notesLengthMax = 60_000;

export const roundIdField = idField("the peer review of an assignment");
export const reviewIdField = idField("the review");

export const Round = z
  .object({
    roundId: z.string(),
    assignmentId: z.string(),
    title: z.string(),
    enabled: z.boolean(),
    reviewsEach: z.int(),
    days: z.int(),
    anonymous: z.boolean(),
    allowsRevision: z.boolean(),
    points: z.number(),
    version: z.int(),
  })
  .meta({ id: "ReviewRound" });
export type Round = z.output<typeof Round>;

export const ReviewState = z
  .enum(["to_do", "started", "submitted", "hidden"])
  .meta({ id: "PeerReviewState" });
export type ReviewState = z.output<typeof ReviewState>;
