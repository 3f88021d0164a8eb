/** Deletes threads and their files with a course. What students wrote is never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { threadFiles } from "./attachments/attachments.ts";
import { forumParts } from "./discussions/course-parts.ts";
import type { ForumTables } from "./tables.ts";

const rowsAtOnce = 300;
const threadsAtOnce = 100;

export const forumLife = courseLifeFor<ForumTables>()({
  parts: forumParts,
  async purge({ tx, blobs }, courseId) {
    if (await dropRowsOfCourse(tx, ["forum_votes", "forum_follows", "forum_ballots"], courseId)) return true;
    await tx.deleteFrom("forum_settings").where("course_id", "=", courseId).execute();
    if ((await threadFiles.drop({ tx, blobs }, { course_id: courseId })) > 0) return true;
    for (const table of ["thread_revisions", "replies"] as const) {
      const rows = await tx
        .selectFrom(table)
        .select("id")
        .where("thread_id", "in", tx.selectFrom("threads").select("id").where("course_id", "=", courseId))
        .limit(rowsAtOnce)
        .execute();
      if (rows.length === 0) continue;
      const ids = rows.map(({ id }) => id);
      await tx.deleteFrom(table).where("id", "in", ids).execute();
      return true;
    }
    const threads = await tx
      .selectFrom("threads")
      .select(["id", "same_count"])
      .where("course_id", "=", courseId)
      .limit(threadsAtOnce)
      .execute();
    if (threads.length === 0) return false;
    // Always does the first one, because a single question fits into one step.
    let rows = 0;
    const ids = threads
      .filter(({ same_count }, index) => {
        rows += 2 + same_count;
        return index === 0 || rows <= rowsAtOnce;
      })
      .map(({ id }) => id);
    for (const table of ["same_questions", "thread_answering"] as const)
      await tx.deleteFrom(table).where("thread_id", "in", ids).execute();
    await tx.deleteFrom("threads").where("id", "in", ids).execute();
    return true;
  },
  async bytes(db, courseIds) {
    const bytes = await threadFiles.bytes(db, courseIds);
    return new Map([...bytes].map(([id, submitted]) => [id, { taught: 0, submitted }]));
  },
});
