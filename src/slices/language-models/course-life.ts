/** A course's usage and requests are deleted with it, and never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { LanguageModelsTables } from "./tables.ts";

export const languageModelsLife = courseLifeFor<LanguageModelsTables>()({
  async purge({ tx }, courseId) {
    await tx.deleteFrom("language_model_usage").where("course_id", "=", courseId).execute();
    return dropRowsOfCourse(tx, ["language_model_requests"], courseId);
  },
});
