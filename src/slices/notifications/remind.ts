/** Reminds students who haven't submitted yet, a day before their due date. Once for each date. */

import { z } from "zod";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { notification } from "#contributions/notifications.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { membersOfCourse, runningAmong } from "#slices/courses/api.ts";
import { newsOf } from "./kinds.ts";
import { job, schedule } from "./tables.ts";
import { tellFromJob } from "./tell.ts";

/** How long before the due date. */
const remindBeforeMs = dayMs;
/** Dates that one run starts to process, to keep the transaction small. */
const takenPerRun = 100;
const peoplePerStep = 200;

/** The kinds that due dates trigger. */
function remindersOf(slices: Contributors) {
  return notification.of(slices).flatMap(({ kind, when }) => ("dates" in when ? [{ kind, when }] : []));
}

/** Finds due dates within a day, and creates a job for each that has no reminders yet. */
export const remindOfDueDates = schedule({
  name: "notifications.remindOfDueDates",
  everyMs: 5 * minuteMs,
  async run({ read, write, now, services }) {
    const window = { from: now, to: now + remindBeforeMs };
    const dates = await read(async (db) => {
      const all = await gather(remindersOf(services.slices), ({ when }) =>
        when.dates({ database: db, slices: services.slices, now }, window),
      );
      const running = await runningAmong(
        db,
        all.map(({ courseId }) => courseId),
      );
      // Each date is handled once, so it has to wait until students can open its course.
      return all.filter(({ courseId }) => running.has(courseId));
    });
    if (dates.length === 0) return false;
    return write(async ({ tx, now: remindedAt, enqueue }) => {
      const known = await tx
        .selectFrom("reminders")
        .select(["assignment_id", "due_at"])
        .where("due_at", ">", now)
        .execute();
      const done = new Set(known.map((row) => `${row.assignment_id} ${row.due_at}`));
      const fresh = dates.filter(({ id, dueAt }) => !done.has(`${id} ${dueAt}`));
      for (const date of fresh.slice(0, takenPerRun)) {
        await tx
          .insertInto("reminders")
          .values({ assignment_id: date.id, due_at: date.dueAt, reminded_at: remindedAt })
          .onConflict((conflict) => conflict.columns(["assignment_id", "due_at"]).doNothing())
          .execute();
        await enqueue(remindStudents, { assignmentId: date.id, courseId: date.courseId, dueAt: date.dueAt });
      }
      return fresh.length > takenPerRun;
    });
  },
});

/** Reminds the students with this due date who still owe the work. `assignmentId` is the id of any kind of work. */
export const remindStudents = job({
  name: "notifications.remindStudents",
  title: "Remind students of a due date",
  inputSchema: z.strictObject({ assignmentId: z.string(), courseId: z.string(), dueAt: z.int() }),
  async run(run) {
    const { read, services } = run;
    const { assignmentId: id, courseId, dueAt } = run.input;
    let told = 0;
    for (let after: string | null = ""; after !== null;) {
      const from: string = after;
      const page = await read((db) =>
        membersOfCourse(db, { courseId, roles: ["student"], after: from, limit: peoplePerStep }),
      );
      if (page.personIds.length === 0) break;
      for (const { kind, when } of remindersOf(services.slices)) {
        // Look at the work as of just before the due date, however late the job runs.
        const looking = (database: Database) => ({ database, slices: services.slices, now: dueAt - 1 });
        const owing = await read((db) => when.owing(looking(db), { id, courseId, dueAt }, page.personIds));
        const news = newsOf(kind, { courseId, id, oncePer: dueAt });
        told += await tellFromJob(run, news, owing);
      }
      after = page.next;
    }
    return { told };
  },
});
