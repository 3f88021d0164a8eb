/** Answered questions for the training set. */

import type { ApprovedAnswer } from "#contributions/approved-answers.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import type { ForumTables } from "../tables.ts";

/** Only this many of the latest posts are loaded, so that one course can't fill the memory. */
const postsMax = 2_000;

/**
 * Each question that is shared with the class, with its first answer by an instructor or endorsed by one. Questions
 * about assignments are left out, because the tutor must not learn their solutions.
 */
export async function approvedForumAnswers(database: Database, courseId: string): Promise<ApprovedAnswer[]> {
  const posts = await tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .innerJoin("replies", "replies.thread_id", "threads.id")
    .select(["threads.id", "title", "threads.body as question", "asker_id"])
    .select(["replies.body as answer", "author_id", "author_role", "replies.kind", "endorsed_by"])
    .where("threads.kind", "is", null)
    .where("hidden_at", "is", null)
    .where("course_id", "=", courseId)
    .where("visibility", "=", "class")
    .where("assignment_id", "is", null)
    .where(isNotDeleted)
    .where("merged_into", "is", null)
    .orderBy("threads.id", "desc")
    .orderBy("replies.created_at")
    .orderBy("replies.id")
    .limit(postsMax)
    .execute();
  return [...Map.groupBy(posts, ({ id }) => id).values()].flatMap((thread) => {
    // What comes after a follow-up answers that, and not the question.
    const first = thread.find(
      (post) => post.kind === "follow_up" || post.author_role === "staff" || post.endorsed_by !== null,
    );
    if (first?.kind !== "answer") return [];
    return {
      question: `${first.title}\n\n${first.question}`.trim(),
      answer: first.answer,
      studentIds: [first.asker_id, ...(first.author_role === "staff" ? [] : [first.author_id])],
    };
  });
}
