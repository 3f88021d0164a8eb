/** Deletes questions and their files with a course. They are never copied, because they belong to people. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { queryFiles } from "./attachments/attachments.ts";
import type { QueriesTables } from "./tables.ts";

const rowsAtOnce = 300;
const queriesAtOnce = 100;

export const queriesLife = courseLifeFor<QueriesTables>()({
  async purge({ tx, blobs }, courseId) {
    if ((await queryFiles.drop({ tx, blobs }, { course_id: courseId })) > 0) return true;
    const revisions = await tx
      .selectFrom("query_revisions")
      .innerJoin("queries", "queries.id", "query_revisions.query_id")
      .select("query_revisions.id as id")
      .where("queries.course_id", "=", courseId)
      .limit(rowsAtOnce)
      .execute();
    if (revisions.length > 0) {
      const ids = revisions.map(({ id }) => id);
      await tx.deleteFrom("query_revisions").where("id", "in", ids).execute();
      return true;
    }
    const queries = await tx
      .selectFrom("queries")
      .select(["id", "answer_count", "same_count"])
      .where("course_id", "=", courseId)
      .limit(queriesAtOnce)
      .execute();
    if (queries.length === 0) return false;
    // Always does the first one, because a single question fits into one step.
    let rows = 0;
    const ids = queries
      .filter(({ answer_count, same_count }, index) => {
        rows += 2 + answer_count + same_count;
        return index === 0 || rows <= rowsAtOnce;
      })
      .map(({ id }) => id);
    for (const table of ["answers", "query_sames", "query_answering"] as const)
      await tx.deleteFrom(table).where("query_id", "in", ids).execute();
    await tx.deleteFrom("queries").where("id", "in", ids).execute();
    return true;
  },
  async bytes(db, courseIds) {
    const bytes = await queryFiles.bytes(db, courseIds);
    return new Map([...bytes].map(([id, handedIn]) => [id, { taught: 0, handedIn }]));
  },
});
