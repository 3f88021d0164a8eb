/** Classes are copied with the rest of the calendar: their times, descriptions and slides, but nothing that happened in them. */

import { z } from "zod";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { dropAssignTo } from "#slices/courses/api.ts";
import { neverHeld } from "./class/add-classes.ts";
import { classesByIds, selectClasses } from "./class/classes.ts";
import { dropClass, dropSomeActivity } from "./class/delete-class.ts";
import { classFiles } from "./class/files.ts";
import { classSubject } from "./contributions.ts";
import { classDeleted } from "./events.ts";
import { classRoom } from "./live/room.ts";
import { attendanceIn, attendanceSubject } from "./roll-call/column.ts";
import { classDurationMsMax, classesMax, descriptionField, slidesBytesMax, titleField } from "./schema.ts";
import type { LiveClassesTables } from "./tables.ts";
import { liveClassesTables } from "./tables.ts";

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
  portable: {
    name: "live_class",
    schema: rowSchema(liveClassesTables.live_classes, { title: titleField, description: descriptionField })
      .omit({
        live_since: true,
        ended_at: true,
        chat_room_id: true,
        notes_id: true,
        recording_id: true,
        code_secret: true,
        meeting_url: true,
      })
      .refine(
        ({ starts_at, ends_at }) => starts_at < ends_at && ends_at - starts_at <= classDurationMsMax,
        "It ends before it starts, or is too long.",
      ),
    max: classesMax,
    hasNoDrafts: true,
    needsDates: true,
    titleOf: (row) => row.title,
    path: classSubject.path,
    async remove(step, classId) {
      const { tx, emit, courseId } = step;
      const [row] = await classesByIds(tx, [classId]);
      if (row === undefined) return;
      const marks = tx.selectFrom("attendance_marks").select("person_id").where("class_id", "=", classId);
      if ((row.live_since ?? row.ended_at) !== null || (await marks.limit(1).executeTakeFirst()))
        throw new Refusal("failed_precondition", "It has taken place.");
      await dropClass(step, classId);
      await dropAssignTo(tx, classId);
      emit(classDeleted, { classId, courseId });
    },
  },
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
          // The meeting link isn't copied, because last term's students still have it.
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
  portable: {
    name: "class_slides",
    schema: rowSchema(liveClassesTables.live_class_files, {
      kind: z.literal("slides"),
      media_type: z.literal("application/pdf"),
      bytes: z.int().max(slidesBytesMax),
    }),
    max: 1,
    owners: ["live_class"],
    ownerOf: (row) => row.class_id,
  },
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
  portable: {
    max: 1,
    isSingle: true,
    needsInstructor: true,
    async adapt({ tx, courseId }, row) {
      if (await attendanceIn(tx, courseId))
        throw new Refusal("failed_precondition", "The course has one in its trash. Restore that instead.");
      return row;
    },
  },
});

const attendanceRules = part({
  choice: "outline",
  read: ({ db, courseId }) =>
    db.selectFrom("attendance_rules").selectAll().where("course_id", "=", courseId).execute(),
  idOf: () => null,
  portable: {
    name: "attendance_rules",
    schema: rowSchema(liveClassesTables.attendance_rules, { free_absences: z.int().min(0).max(100) }),
    max: 1,
    needsInstructor: true,
    titleOf: () => "Free absences",
    path: attendanceSubject.path,
    async remove({ tx, courseId }) {
      if ((await attendanceIn(tx, courseId))?.deleted_at === null)
        throw new Refusal("failed_precondition", "Other things in the course use it.");
      await tx.deleteFrom("attendance_rules").where("course_id", "=", courseId).execute();
    },
  },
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
      // Stop the class first, so that its room can't add rows afterward.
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
