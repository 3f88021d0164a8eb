/** Votes and follows: at most one row for each person and post. They are counted when read, so no total can drift. */
import { evenInView } from "#kernel/access/private-tables.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ForumTables, MarksTable } from "../tables.ts";
import type { Db } from "../threads.ts";

export type Mark = Omit<MarksTable, "id">;

/** Adds or removes a mark. It's safe to repeat. */
export async function setMark(
  { tx, newId }: Pick<Step<ForumTables>, "tx" | "newId">,
  table: "forum_votes" | "forum_follows",
  mark: Mark,
  isSet: boolean,
): Promise<void> {
  if (isSet)
    await tx
      .insertInto(table)
      .values({ id: newId(), ...mark })
      .onConflict((conflict) => conflict.columns(["course_id", "post_id", "person_id"]).doNothing())
      .execute();
  else
    await tx
      .deleteFrom(table)
      .where((each) => each.and(mark))
      .execute();
}

/** Whether the person follows the thread. */
export async function isFollowing(db: Db, mark: Mark): Promise<boolean> {
  const row = await db
    .selectFrom("forum_follows")
    .select("id")
    .where((each) => each.and(mark))
    .executeTakeFirst();
  return row !== undefined;
}

export interface Votes {
  readonly voteCount: number;
  readonly hasVoted: boolean;
}

/** Looks up the votes for threads or replies in one thread. */
export async function loadVotes(
  db: Db,
  posts: readonly { readonly id: string; readonly course_id: string }[],
  personId: string | null,
): Promise<(postId: string) => Votes> {
  const rows =
    posts.length === 0
      ? []
      : await evenInView(db)
          .selectFrom("forum_votes")
          .select((each) => [
            "post_id",
            each.fn.countAll<number>().as("count"),
            // In SQL, nothing equals null, so without a person no vote is their own.
            each.fn.max<number>(each.case().when("person_id", "=", personId).then(1).else(0).end()).as("own"),
          ])
          .where("course_id", "in", [...new Set(posts.map((post) => post.course_id))])
          .where(
            "post_id",
            "in",
            posts.map(({ id }) => id),
          )
          .groupBy("post_id")
          .execute();
  const byPost = new Map(rows.map((row) => [row.post_id, row]));
  return (postId) => ({
    voteCount: Number(byPost.get(postId)?.count ?? 0),
    hasVoted: Number(byPost.get(postId)?.own) === 1,
  });
}

/** Deletes votes, follows and ballots of a post that is being deleted. Returns whether there may be more. */
export async function dropMarks(tx: Db, courseId: string, postId: string): Promise<boolean> {
  for (const table of ["forum_votes", "forum_follows", "forum_ballots"] as const) {
    const rows = await tx
      .selectFrom(table)
      .select("id")
      .where("course_id", "=", courseId)
      .where("post_id", "=", postId)
      .limit(300)
      .execute();
    if (rows.length === 0) continue;
    const ids = rows.map(({ id }) => id);
    await tx.deleteFrom(table).where("course_id", "=", courseId).where("id", "in", ids).execute();
    return true;
  }
  return false;
}
