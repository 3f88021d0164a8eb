/** Everything is deleted with its course, and nothing is copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import type { AiGradingTables } from "./tables.ts";
import { forgetAnswers } from "./task/forget.ts";

export const aiGradingLife = courseLifeFor<AiGradingTables>()({
  async purge(step, courseId) {
    const { tx } = step;
    const task = await tx
      .selectFrom("ai_grading_tasks")
      .select("id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (task === undefined) return false;
    if (!(await forgetAnswers(step, task.id)))
      await tx.deleteFrom("ai_grading_tasks").where("id", "=", task.id).execute();
    return true;
  },
});
