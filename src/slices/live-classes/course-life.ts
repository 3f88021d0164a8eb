/** Classes are copied with the rest of the calendar: their times, descriptions and slides, but nothing that happened in them. */

import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { neverHeld } from "./class/add-classes.ts";
import { selectClasses } from "./class/classes.ts";
import { dropClass, dropSomeActivity } from "./class/delete-class.ts";
import { classFiles } from "./class/files.ts";
import { classRoom } from "./live/room.ts";
import { attendanceSubject } from "./roll-call/column.ts";
import type { LiveClassesTables } from "./tables.ts";

const part = coursePartFor<LiveClassesTables>();

const scheduledClasses = part({
  choice: "outline",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    selectClasses(db).where("course_id", "=", courseId).orderBy("starts_at").orderBy("id").execute(),
  idOf: (row) => row.id,
  dates: ({ title, starts_at, ends_at }) => [
    { title, field: "starts_at", at: starts_at },
    { title, field: "ends_at", at: ends_at },
  ],
  async write({ tx, now, courseId, by, newIdOf, shift, relinked }, rows) {
    for (const row of rows)
      await tx
        .insertInto("live_classes")
        .values({
          ...row,
          ...neverHeld,
          id: newIdOf(row.id),
          course_id: courseId,
          description: relinked(row.description),
          // Last term's students still have this link.
          meeting_url: "",
          starts_at: shift(row.starts_at),
          ends_at: shift(row.ends_at),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const slides = part({
  choice: "outline",
  read: ({ db, courseId }) => classFiles.list(db, { course_id: courseId, kind: "slides" }),
  idOf: () => null,
  async write(step, rows) {
    for (const row of rows)
      await classFiles.insert(step, {
        ...row,
        class_id: step.newIdOf(row.class_id),
        course_id: step.courseId,
      });
  },
});

const column = activityPartFor<LiveClassesTables>()({
  about: attendanceSubject,
  choice: "outline",
  isItem: false,
});

const attendanceRules = part({
  choice: "outline",
  read: ({ db, courseId }) =>
    db.selectFrom("attendance_rules").selectAll().where("course_id", "=", courseId).execute(),
  idOf: () => null,
  async write({ tx, courseId }, rows) {
    for (const row of rows)
      await tx
        .insertInto("attendance_rules")
        .values({ ...row, course_id: courseId })
        .execute();
  },
});

export const liveClassesLife = courseLifeFor<LiveClassesTables>()({
  parts: [scheduledClasses, slides, column, attendanceRules],
  async purge(step, courseId) {
    const { tx } = step;
    const row = await selectClasses(tx).where("course_id", "=", courseId).limit(1).executeTakeFirst();
    if (row === undefined) return false;
    if (row.live_since !== null) {
      // First, so that the room can't add rows afterward.
      await tx.updateTable("live_classes").set({ live_since: null }).where("id", "=", row.id).execute();
      await classRoom.reload(tx, row.id);
    }
    if (!(await dropSomeActivity(tx, row.id))) await dropClass(step, row.id);
    return true;
  },
  async bytes(db, courseIds) {
    if (courseIds.length === 0) return new Map();
    const rows = await db
      .selectFrom("live_class_files")
      .select(({ fn }) => ["course_id", fn.sum("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map(({ course_id, bytes }) => [course_id, { taught: Number(bytes), submitted: 0 }]));
  },
});
