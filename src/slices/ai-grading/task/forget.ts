/** Copies, proposals and reports can be made again, so they are simply deleted when they must go. */
import { dayMs } from "#base/time-units.ts";
import { workRearranged } from "#contributions/gradable.ts";
import { tablesOf } from "#engines/store/port.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Subscriber } from "#kernel/declare/subscriber.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import type { AiGradingTables } from "../tables.ts";
import { changeTask, findOwner, taskRow, unsorted } from "./task.ts";

const keptMs = 90 * dayMs;
/** Few, because each can be a whole essay. */
const copiesPerStep = 20;

/**
 * Deletes some of what was made from a task's answers, and returns whether there is more. The copy `lastId` goes last,
 * so that an interrupted erasure finds the task again.
 */
export async function forgetAnswers(
  { tx, now }: Step<AiGradingTables>,
  taskId: string,
  lastId = "",
): Promise<boolean> {
  const row = await taskRow(tx, taskId);
  // A running step has the texts in memory.
  if (row.job_id !== null) await withdrawJob(tx, row.job_id, now);
  await tx.deleteFrom("ai_grading_reports").where("task_id", "=", taskId).execute();
  const some = tx
    .selectFrom("ai_grading_copies")
    .select("id")
    .where("task_id", "=", taskId)
    .where("id", "!=", lastId)
    .limit(copiesPerStep);
  const { numDeletedRows } = await tx
    .deleteFrom("ai_grading_copies")
    .where("id", "in", some)
    .executeTakeFirstOrThrow();
  if (numDeletedRows > 0n) return true;
  await tx.deleteFrom("ai_grading_copies").where("id", "=", lastId).execute();
  await changeTask(tx, taskId, {
    step: null,
    started_at: null,
    job_id: null,
    problem: null,
    sorting: unsorted,
  });
  return false;
}

export const forgetIdleTasks = scheduleFor<AiGradingTables>()({
  name: "ai-grading.forgetIdleTasks",
  everyMs: dayMs,
  async run({ read, write, now }) {
    const idle = await read((db) =>
      db
        .selectFrom("ai_grading_tasks")
        .select("id")
        .where("started_at", "<", now - keptMs)
        .limit(1)
        .executeTakeFirst(),
    );
    if (idle !== undefined) await write((step) => forgetAnswers(step, idle.id));
    return idle !== undefined;
  },
});

/**
 * Deletes the copies of work that was rearranged. A copy could now name the wrong student, and would survive the erasure of the
 * right one.
 */
export const forgetRearranged: Subscriber = {
  where: "once",
  name: "ai-grading.forgetRearranged",
  events: [workRearranged],
  async take({ database, slices, event }) {
    if (!workRearranged.matches(event)) return;
    const { courseId, workId } = event.data;
    const tx = tablesOf<AiGradingTables>(database);
    const tasks = await tx
      .selectFrom("ai_grading_tasks")
      .select(["id", "part_id"])
      .where("course_id", "=", courseId)
      .where("work_id", "=", workId)
      .where("step", "is not", null)
      .execute();
    for (const { id, part_id: partId } of tasks) {
      const answers = (await (await findOwner(tx, slices, { courseId, workId, partId }))?.answers()) ?? [];
      const byId = new Map(answers.map((answer) => [answer.id, answer]));
      const rowsOf = (table: "ai_grading_copies" | "ai_grading_decisions") =>
        tx
          .selectFrom(table)
          .select(["id", "answer_id", "student_id", "edition"])
          .where("task_id", "=", id)
          .execute();
      const copies = (await rowsOf("ai_grading_copies")).filter(
        (row) => byId.get(row.answer_id)?.edition !== row.edition,
      );
      const decisions = (await rowsOf("ai_grading_decisions")).filter(
        (row) => byId.get(row.answer_id)?.authorIds.includes(row.student_id) === false,
      );
      for (const row of copies) await tx.deleteFrom("ai_grading_copies").where("id", "=", row.id).execute();
      for (const row of decisions)
        await tx.deleteFrom("ai_grading_decisions").where("id", "=", row.id).execute();
      if (copies.length > 0) await tx.deleteFrom("ai_grading_reports").where("task_id", "=", id).execute();
    }
  },
};
