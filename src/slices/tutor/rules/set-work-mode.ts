import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { isTask, usualDates, workInCourse } from "#slices/activities/api.ts";
import { courseIdField, idField, loadAssigned, managesCourse } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { solutionField, WorkMode } from "./schema.ts";

/** Applies immediately, also to students who have already started. */
export const setWorkMode = operation({
  name: "tutor.setWorkMode",
  summary: "Chooses how the tutor helps with an assignment.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    workId: idField("the assignment"),
    mode: WorkMode,
    solution: solutionField.default(""),
  }),
  output: z.object({ mode: WorkMode }),
  policy: managesCourse,
  async handle({ input: { courseId, workId, mode, solution }, tx, slices }) {
    const all = await workInCourse({ database: tx, slices }, courseId);
    const work = all.find((each) => each.id === workId && isTask(each.declared, each));
    if (work === undefined) throw refusalOfDecision(denyNotFound("assignment"));
    const dates = (await loadAssigned(tx, [courseId], [])).allDates(
      work.id,
      usualDates(
        work.declared,
        work,
        all.find(({ id }) => id === work.parent_id),
      ),
    );
    if (mode === "closed_book" && dates.some((own) => (own.closesAt ?? own.dueAt) === null) && !work.is_exam)
      throw invalidField("mode", "Set a due date first, so that students get the tutor and search back.");
    if (mode === "check_steps" && solution === "")
      throw invalidField("solution", "Enter your solution, so that the tutor can compare steps with it.");
    const choice = { mode, solution: mode === "check_steps" ? solution : null };
    await tx
      .insertInto("tutor_work_modes")
      .values({ id: workId, course_id: courseId, ...choice })
      .onConflict((conflict) => conflict.column("id").doUpdateSet(choice))
      .execute();
    return { mode };
  },
});
