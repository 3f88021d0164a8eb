/** Copies packages with a course, without anyone's progress, and deletes them with it. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { withHiddenModules } from "#slices/materials/api.ts";
import { dropWithFiles, insertPackage, packagesIn } from "./package/packages.ts";
import type { ScormTables } from "./tables.ts";

const packages = coursePartFor<ScormTables>()({
  choice: "materials",
  isItem: true,
  rowsEach: 5,
  read: async ({ db, courseId }) => withHiddenModules(db, courseId, await packagesIn(db, courseId)),
  idOf: (row) => row.id,
  async write(step, rows) {
    const { courseId, by, now, newIdOf, newIdIfCopied, relinked } = step;
    for (const { hiddenModuleId, ...row } of rows)
      await insertPackage(step, {
        ...row,
        id: newIdOf(row.id),
        course_id: courseId,
        description: relinked(row.description),
        // It was hidden with its module, so it must not appear without it.
        published: hiddenModuleId !== null && newIdIfCopied(hiddenModuleId) === null ? false : row.published,
        version: 1,
        updated_by: by,
        updated_at: now,
      });
  },
});

export const scormLife = courseLifeFor<ScormTables>()({
  parts: [packages],
  async purge(step, courseId) {
    const [row] = await packagesIn(step.tx, courseId);
    if (row !== undefined) await dropWithFiles(step, row);
    return row !== undefined;
  },
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("scorm_packages")
      .select((each) => ["course_id", each.fn.sum("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: Number(row.bytes), submitted: 0 }]));
  },
});
