/** Deletes courses that have been in the trash long enough, and unfinished copies. */

import { minuteMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { endCopy } from "../copies/copies.ts";
import { copyMsMax, copyRecordsMsMax, trashMsMax } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import { purgeStep } from "./purge.ts";

/** Deletes courses after 30 days in the trash, and what is left of failed copies, step by step. */
export const emptyTrash = scheduleFor<CoursesTables>()({
  name: "courses.emptyTrash",
  everyMs: 10 * minuteMs,
  async run({ now, read, write, services }) {
    const due = await read(async (db) => {
      const trashed = await db
        .selectFrom("courses")
        .select("id")
        .where("trashed_at", "<", now - trashMsMax)
        .orderBy("trashed_at")
        .limit(1)
        .executeTakeFirst();
      const stuck = await db
        .selectFrom("course_copies")
        .select(["id", "course_id"])
        .where("ended_at", "is", null)
        .where("asked_at", "<", now - copyMsMax)
        .limit(1)
        .executeTakeFirst();
      const failed = await db
        .selectFrom("course_copies")
        .innerJoin("courses", "courses.id", "course_copies.course_id")
        .select("courses.id")
        .where("course_copies.state", "=", "failed")
        .where("courses.staged", "=", true)
        .limit(1)
        .executeTakeFirst();
      const old = await db
        .selectFrom("course_copies")
        .select("id")
        .where("ended_at", "<", now - copyRecordsMsMax)
        .limit(100)
        .execute();
      return { doomed: failed ?? trashed, stuck, old: old.map(({ id }) => id) };
    });
    if (due.old.length > 0)
      await write(({ tx }) => tx.deleteFrom("course_copies").where("id", "in", due.old).execute());
    if (due.stuck !== undefined) {
      const { id, course_id } = due.stuck;
      if (!(await purgeStep({ write, services }, course_id)))
        await write((step) => endCopy(step, id, "The copy wasn't finished within a day."));
      return true;
    }
    if (due.doomed === undefined) return due.old.length > 0;
    await purgeStep({ write, services }, due.doomed.id);
    return true;
  },
});
