/** Posts scheduled announcements. People are notified then, not earlier. */
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { CoursesTables } from "../tables.ts";
import { emitPosted } from "./announcements.ts";

const atOnceMax = 100;

/** Announcements in drafts, archived courses and the trash keep waiting, without blocking others. */
export const postScheduled = scheduleFor<CoursesTables>()({
  name: "courses.postScheduled",
  everyMs: 5_000,
  async run({ read, write, now }) {
    const next = await read((db) =>
      db
        .selectFrom("announcements")
        .innerJoin("courses", "courses.id", "announcements.course_id")
        .select(["announcements.id as id", "announcements.posted_at as at"])
        .where("announcements.posted", "=", false)
        .where("announcements.needs_date", "=", false)
        .where("announcements.removed_at", "is", null)
        .where("courses.published", "=", true)
        .where("courses.staged", "=", false)
        .where("courses.archived_at", "is", null)
        .where("courses.trashed_at", "is", null)
        .orderBy("announcements.posted_at")
        .limit(atOnceMax)
        .execute(),
    );
    const due = next.filter(({ at }) => at <= now);
    if (due.length === 0) return { until: next[0]?.at ?? Infinity };
    await write(async ({ tx, emit, now: postedAt }) => {
      // It may have been removed or postponed a moment ago.
      const posted = await tx
        .updateTable("announcements")
        .set((each) => ({ posted: true, posted_at: postedAt, version: each("version", "+", 1) }))
        .where(
          "id",
          "in",
          due.map(({ id }) => id),
        )
        .where("posted", "=", false)
        .where("posted_at", "<=", postedAt)
        .where("removed_at", "is", null)
        .returning(["id", "course_id", "posted_by"])
        .execute();
      for (const row of posted) await emitPosted({ tx, emit }, row);
    });
    return due.length === atOnceMax;
  },
});
