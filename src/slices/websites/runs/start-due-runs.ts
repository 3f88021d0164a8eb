import { dayMs, minuteMs } from "#base/time-units.ts";
import { archivedSince, isLiveCourse } from "#slices/courses/api.ts";
import { inLibrary, schedule } from "../tables.ts";
import { changeWebsite, type Db, keptWebsites } from "../website/websites.ts";
import { startRun } from "./runs.ts";

const websitesAtOnce = 20;

const dueWebsites = (db: Db, now: number) =>
  keptWebsites(db).where("next_run_at", "<=", now).orderBy("next_run_at").limit(websitesAtOnce).execute();

export const startDueRuns = schedule({
  name: "websites.startDueRuns",
  everyMs: minuteMs / 2,
  async run({ now, read, write }) {
    const due = await read((db) => dueWebsites(db, now));
    if (due.length === 0) return false;
    await write(async (step) => {
      for (const website of await dueWebsites(step.tx, now)) {
        const pauseMs = await pauseOf(step.tx, website.course_id);
        if (pauseMs !== null || !(await startRun(step, website, "fetch")))
          await changeWebsite(step.tx, website.id, { next_run_at: now + (pauseMs ?? minuteMs) });
      }
    });
    return due.length === websitesAtOnce;
  },
});

/** An archived course keeps its pages as they were. One that is in the trash, or is still being copied, waits too. */
async function pauseOf(db: Db, courseId: string): Promise<number | null> {
  if (courseId === inLibrary) return null;
  if (!(await isLiveCourse(db, courseId))) return 10 * minuteMs;
  return (await archivedSince(db, [courseId])).has(courseId) ? dayMs : null;
}
