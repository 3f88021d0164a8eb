import { z } from "zod";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { seesReview } from "../policy.ts";
import { reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadWork } from "./files.ts";

/** Returns one of the files that `getReview` lists. */
export const downloadReviewedFile = operation({
  name: "reviews.downloadReviewedFile",
  summary: "Downloads a file of the work that a review is about.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    reviewId: reviewIdField,
    place: z.int().min(1).default(1).meta({ description: "The number of the file, starting at 1." }),
  }),
  output: FileReference,
  policy: seesReview,
  async handle({ input, found, db }) {
    const file = (await loadWork(db, found)).files[input.place - 1];
    if (file === undefined) throw refusalOfDecision(denyNotFound("file"));
    return file;
  },
});
