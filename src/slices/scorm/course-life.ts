/** Copies packages with a course, without anyone's progress, and deletes them with it. */

import { z } from "zod";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { storedInstant } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { dropWithFiles, holdFiles, selectPackages } from "./package/packages.ts";
import { packageSubject } from "./subjects.ts";
import type { ScormTables } from "./tables.ts";

const packages = activityPartFor<ScormTables>()({
  about: packageSubject,
  choice: "materials",
  table: "scorm_packages",
  rowsEach: 6,
  portable: { isPortableContent: true, columns: z.object({ due_at: storedInstant.nullable() }) },
  async change(step, copy) {
    await holdFiles(step, copy);
    return { description: step.relinked(copy.description) };
  },
});

export const scormLife = courseLifeFor<ScormTables>()({
  parts: [packages],
  async purge(step, courseId) {
    const row = await selectPackages(step.tx).where("course_id", "=", courseId).limit(1).executeTakeFirst();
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
