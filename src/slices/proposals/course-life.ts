/** Everything is deleted with its course, and nothing is copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { ProposalsTables } from "./tables.ts";
import { forgetAnswers } from "./task/forget.ts";

export const proposalsLife = courseLifeFor<ProposalsTables>()({
  async purge(step, courseId) {
    const { tx } = step;
    const task = await tx
      .selectFrom("proposal_tasks")
      .select("id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (task === undefined) return dropRowsOfCourse(tx, ["proposal_decisions"], courseId);
    if (!(await forgetAnswers(step, task.id)))
      await tx.deleteFrom("proposal_tasks").where("id", "=", task.id).execute();
    return true;
  },
});
