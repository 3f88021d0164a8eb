/** Proposals are for the people who teach a course. Students only learn where their own released grade came from. */
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, teaches } from "#slices/courses/api.ts";
import type { AiGradingTables } from "./tables.ts";

export const taskRows = courseRow<AiGradingTables>()({
  table: "ai_grading_tasks",
  noun: "task",
  idField: "taskId",
  called: "the notes",
});

/** Instructors and teaching assistants. The owner of the work checks each grade again. */
export const isStaffOfTask = taskRows.policy("teaches the task's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("task"),
);
