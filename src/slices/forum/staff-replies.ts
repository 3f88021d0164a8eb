/** During an exam, students can't open their private questions, so the attempt shows what staff have replied. */

import { staffMessages } from "#contributions/work-limits.ts";
import { tablesOf } from "#engines/store/port.ts";
import { changedBy } from "#slices/courses/api.ts";
import type { ForumTables } from "./tables.ts";

export const staffReplies = staffMessages(async ({ database, actor }, courseId, since) => {
  const db = tablesOf<ForumTables>(database);
  const asked = await db
    .selectFrom("threads")
    .select("id")
    .where("asker_id", "=", changedBy(actor))
    .where("course_id", "=", courseId)
    .where("visibility", "=", "staff")
    .where("created_at", ">=", since)
    .execute();
  if (asked.length === 0) return [];
  const replies = await db
    .selectFrom("replies")
    .select(["created_at", "body"])
    .where(
      "thread_id",
      "in",
      asked.map(({ id }) => id),
    )
    .where("author_role", "=", "staff")
    .where("hidden_at", "is", null)
    .execute();
  return replies.map((row) => ({ at: row.created_at, text: row.body, isReply: true }));
});
