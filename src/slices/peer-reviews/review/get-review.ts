import { z } from "zod";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { Annotation } from "#slices/assignments/api.ts";
import { visibleStudents } from "#slices/courses/api.ts";
import { ChosenLevel } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { loadWork } from "../files/files.ts";
import { readerOf, seesReview } from "../policy.ts";
import { loadRound, toRound } from "../rounds/rounds.ts";
import { ReviewState, Round, reviewIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { stateOf } from "./reviews.ts";

/** The result has no timestamps and no attempt number, because they could identify a classmate who is known to have been late. */
export const getReview = operation({
  name: "reviews.getReview",
  summary: "Returns a review with its notes, and the work that it's about.",
  kind: "read",
  input: z.strictObject({ reviewId: reviewIdField }),
  output: z.object({
    reviewId: z.string(),
    round: Round,
    state: ReviewState,
    reader: z.enum(["reviewer", "author", "staff"]).meta({ id: "PeerReviewReader" }),
    reviewerName: z.string().nullable().meta({ description: "Null if you may not know." }),
    authorNames: z.array(z.string()).meta({ description: "Empty if you may not know." }),
    text: z.string().nullable(),
    files: z.array(FileReference),
    isPreparing: z.boolean().meta({ description: "Whether names are still being removed from the files." }),
    withheld: z
      .int()
      .meta({ description: "How many files are left out, because they can't be made anonymous." }),
    comment: z.string(),
    levels: z.array(ChosenLevel),
    annotations: z.array(Annotation),
  }),
  policy: seesReview,
  async handle({ found, actor, db }) {
    const { row, parent } = found;
    const reader = readerOf(found, actor);
    const { text, files, isPreparing, withheld, authorIds } = await loadWork(db, found);
    const everyone = [row.reviewer_id, ...authorIds];
    const visible = await visibleStudents(db, found);
    const known = { reviewer: [row.reviewer_id], author: authorIds, staff: everyone };
    const named = parent.anonymous ? known[reader] : everyone;
    const people = await peopleByIds(
      db,
      named.filter((id) => visible?.has(id) ?? true),
    );
    const reviewer = people.get(row.reviewer_id);
    const author = { personId: reviewer?.id ?? "", name: reviewer?.name ?? "" };
    return {
      reviewId: row.id,
      round: toRound(parent, (await loadRound(db, parent)).assignment.row),
      state: stateOf(row),
      reader,
      reviewerName: reviewer?.name ?? null,
      authorNames: authorIds.flatMap((id) => people.get(id)?.name ?? []),
      text,
      files,
      isPreparing,
      withheld,
      comment: row.comment,
      levels: row.levels,
      annotations: row.notes.map((note) => ({ ...note, author })),
    };
  },
});
