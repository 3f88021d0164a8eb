/** How reviews are reported, classified and hidden. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { on } from "#kernel/declare/event.ts";
import { changedBy } from "#slices/courses/api.ts";
import { moderatedContent } from "#slices/moderation/api.ts";
import { checkAt } from "../allocation/checks.ts";
import { reviewSubmitted } from "../events.ts";
import { recordReviews } from "../review/facts.ts";
import { isReceivedBy, selectReviews } from "../review/reviews.ts";
import type { ReviewsTable, ReviewsTables } from "../tables.ts";

export const moderatedReviews = moderatedContent({
  kind: "peer_review",
  looksFor: ["abuse", "distress"],
  isCoursework: true,
  written: on([reviewSubmitted], ({ courseId, reviewId }) => ({ courseId, ids: [reviewId] })),
  load: async (database, courseId, ids) =>
    new Map(
      (await submittedReviews(database, courseId, ids)).map((row) => [
        row.id,
        {
          authorId: row.reviewer_id,
          text: wordsOf(row),
          path: `/courses/${courseId}/reviews/${row.id}`,
          isHidden: row.hidden_at !== null,
        },
      ]),
    ),
  seenBy: async ({ database, actor }, courseId, ids) =>
    new Set(
      await gather(await submittedReviews(database, courseId, ids), async (row) =>
        (await isReceivedBy(database, row, changedBy(actor))) ? [row.id] : [],
      ),
    ),
  setHidden,
});

/** Hides a review or shows it again. It also schedules an allocation, because the work may then need another reviewer. */
export async function setHidden(
  { tx, now }: { readonly tx: Database; readonly now: number },
  { id }: { readonly id: string },
  isHidden: boolean,
): Promise<void> {
  const db = tablesOf<ReviewsTables>(tx);
  const round = await db
    .updateTable("peer_reviews")
    .set({ hidden_at: isHidden ? now : null })
    .where("id", "=", id)
    .returning(["round_id as id", "course_id", "reviewer_id"])
    .executeTakeFirst();
  if (round === undefined) return;
  await recordReviews(db, round.id, [round.reviewer_id]);
  await checkAt(db, round, now);
}

/** The reviewer's own words, without what they quote from the work. */
function wordsOf(row: Pick<ReviewsTable, "comment" | "levels" | "notes">): string {
  const notes = row.notes.map(({ comment }) => comment);
  return [row.comment, ...row.levels.map(({ note }) => note), ...notes].filter(Boolean).join("\n\n");
}

function submittedReviews(database: Database, courseId: string, ids: readonly string[]) {
  return selectReviews(database)
    .select(["comment", "levels", "notes"])
    .where("course_id", "=", courseId)
    .where("id", "in", ids)
    .where("submitted_at", "is not", null)
    .execute();
}
