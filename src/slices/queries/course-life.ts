/** Deletes threads and their files with a course. What students wrote is never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { queryFiles } from "./attachments/attachments.ts";
import { forumParts } from "./forum/course-parts.ts";
import { hasForum } from "./migrations/0003-forum.ts";
import type { QueriesTables } from "./tables.ts";

const rowsAtOnce = 300;
const queriesAtOnce = 100;

export const queriesLife = courseLifeFor<QueriesTables>()({
  parts: forumParts,
  async purge({ tx, blobs }, courseId) {
    if (await hasForum(tx)) {
      if (await dropRowsOfCourse(tx, ["forum_votes", "forum_follows", "forum_ballots"], courseId))
        return true;
      await tx.deleteFrom("forum_settings").where("course_id", "=", courseId).execute();
    }
    if ((await queryFiles.drop({ tx, blobs }, { course_id: courseId })) > 0) return true;
    for (const table of ["query_revisions", "answers"] as const) {
      const rows = await tx
        .selectFrom(table)
        .select("id")
        .where("query_id", "in", tx.selectFrom("queries").select("id").where("course_id", "=", courseId))
        .limit(rowsAtOnce)
        .execute();
      if (rows.length === 0) continue;
      const ids = rows.map(({ id }) => id);
      await tx.deleteFrom(table).where("id", "in", ids).execute();
      return true;
    }
    const queries = await tx
      .selectFrom("queries")
      .select(["id", "same_count"])
      .where("course_id", "=", courseId)
      .limit(queriesAtOnce)
      .execute();
    if (queries.length === 0) return false;
    // Always does the first one, because a single question fits into one step.
    let rows = 0;
    const ids = queries
      .filter(({ same_count }, index) => {
        rows += 2 + same_count;
        return index === 0 || rows <= rowsAtOnce;
      })
      .map(({ id }) => id);
    for (const table of ["query_sames", "query_answering"] as const)
      await tx.deleteFrom(table).where("query_id", "in", ids).execute();
    await tx.deleteFrom("queries").where("id", "in", ids).execute();
    return true;
  },
  async bytes(db, courseIds) {
    const bytes = await queryFiles.bytes(db, courseIds);
    return new Map([...bytes].map(([id, submitted]) => [id, { taught: 0, submitted }]));
  },
});
