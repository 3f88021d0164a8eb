/** Where packages are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { loadAccessByCourse } from "#slices/courses/api.ts";
import { selectPackages } from "./package/packages.ts";
import { knowsOf } from "./policy.ts";

export const packageSubject: Subject = {
  kind: "scorm_package",
  path: ({ courseId, id }) => `/courses/${courseId}/scorm/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await selectPackages(database).where("id", "in", ids).execute();
    const accessByCourse = await loadAccessByCourse(
      database,
      actor,
      rows.map((row) => row.course_id),
    );
    const seen = new Map<string, { title: string }>();
    for (const row of rows)
      if (await knowsOf(database, row, accessByCourse.get(row.course_id) ?? { kind: "outsider" }))
        seen.set(row.id, { title: row.title });
    return seen;
  },
};
