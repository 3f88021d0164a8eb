/** A course's usage and requests are deleted with it, and never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { hasTables } from "./rules/rules.ts";
import type { ModelsTables } from "./tables.ts";

export const modelsLife = courseLifeFor<ModelsTables>()({
  async purge({ tx }, courseId) {
    if (!(await hasTables(tx))) return false;
    await tx.deleteFrom("model_usage").where("course_id", "=", courseId).execute();
    return dropRowsOfCourse(tx, ["model_requests"], courseId);
  },
});
