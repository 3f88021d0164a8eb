/** How this slice's own parts of a course, such as outline and announcements, are copied and deleted. */

import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { announcementFiles } from "./announcements/announcement-files.ts";
import { portableAnnouncementFiles, portableAnnouncements } from "./announcements/portable-announcements.ts";
import { assignedRows } from "./assign/assign-life.ts";
import { portableGroupSets, portableGroups } from "./groups/portable-groups.ts";
import { courseImages, imageBytes, imageRows } from "./images/course-images.ts";
import { memberImporter } from "./imports/importer.ts";
import { portableHeadings, portableModulePlaces } from "./outline/portable-outline.ts";
import { sectionRows } from "./sections/section-life.ts";
import type { CoursesTables } from "./tables.ts";

const headingRows = coursePartFor<CoursesTables>()({
  choice: "outline",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("course_headings")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("position")
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  portable: portableHeadings,
  async write({ tx, courseId, by, now, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("course_headings")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const moduleRows = coursePartFor<CoursesTables>()({
  choice: "outline",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("course_modules")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  portable: portableModulePlaces,
  async write({ tx, courseId, by, now, newIdOf, newIdIfCopied, relinked }, rows) {
    for (const row of rows)
      await tx
        .insertInto("course_modules")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          heading_id: newIdIfCopied(row.heading_id),
          summary: relinked(row.summary),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

/**
 * Group sets are copied without members, so that group work stays group work. Removed ones too, because an assignment
 * or material may still use them and must not open to everyone in the copy.
 */
const groupSetRows = coursePartFor<CoursesTables>()({
  choice: "groups",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db.selectFrom("group_sets").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  dates: ({ name, sign_up_until: at }) => (at === null ? [] : [{ title: name, field: "sign_up_until", at }]),
  notes: ({ name, removed_at }) => (removed_at === null ? [{ kind: "groups_empty", title: name }] : []),
  portable: portableGroupSets,
  async write({ tx, courseId, by, now, newIdOf, shift }, rows) {
    for (const row of rows)
      await tx
        .insertInto("group_sets")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          sign_up_until: shift(row.sign_up_until),
          sign_up_periods: null,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const groupRows = coursePartFor<CoursesTables>()({
  choice: "groups",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("course_groups")
      .innerJoin("group_sets", "group_sets.id", "course_groups.group_set_id")
      .selectAll("course_groups")
      .where("group_sets.course_id", "=", courseId)
      .orderBy("course_groups.id")
      .execute(),
  idOf: (row) => row.id,
  portable: portableGroups,
  async write({ tx, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("course_groups")
        .values({ ...row, id: newIdOf(row.id), group_set_id: newIdOf(row.group_set_id) })
        .execute();
  },
});

const announcementRows = coursePartFor<CoursesTables>()({
  choice: "announcements",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("announcements")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  dates: ({ needs_date, title, posted_at: at }) => (needs_date ? [] : [{ title, field: "publish_at", at }]),
  portable: portableAnnouncements,
  async write({ tx, courseId, by, now, newIdOf, relinked, shift }, rows) {
    for (const row of rows)
      await tx
        .insertInto("announcements")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          body: relinked(row.body),
          posted_by: by,
          // Last term's news, which may have a solution in it, waits for its day in the new term.
          posted: false,
          posted_at: shift(row.posted_at),
          needs_date: row.needs_date || shift(row.posted_at) <= now,
          edited_at: null,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const announcementFileRows = coursePartFor<CoursesTables>()({
  choice: "announcements",
  read: ({ db, courseId }) =>
    db
      .selectFrom("announcement_files")
      .innerJoin("announcements", "announcements.id", "announcement_files.announcement_id")
      .selectAll("announcement_files")
      .where("announcements.course_id", "=", courseId)
      .where("announcements.removed_at", "is", null)
      .orderBy("announcement_files.id")
      .execute(),
  idOf: (row) => row.id,
  portable: portableAnnouncementFiles,
  async write(step, rows) {
    const { courseId, by, now, newIdOf, newIdIfCopied } = step;
    for (const row of rows)
      await announcementFiles.insert(step, {
        ...row,
        id: newIdOf(row.id),
        course_id: courseId,
        announcement_id: newIdIfCopied(row.announcement_id),
        added_by: by,
        added_at: now,
      });
  },
});

export const coursesLife = courseLifeFor<CoursesTables>()({
  parts: [
    sectionRows,
    headingRows,
    moduleRows,
    groupSetRows,
    groupRows,
    announcementRows,
    announcementFileRows,
    imageRows,
    assignedRows,
  ],
  async bytes(db, courseIds) {
    const bytes = new Map(await announcementFiles.bytes(db, courseIds));
    for (const [id, more] of await imageBytes(db, courseIds)) bytes.set(id, (bytes.get(id) ?? 0) + more);
    return new Map([...bytes].map(([id, taught]) => [id, { taught, submitted: 0 }]));
  },
  purge: async (step, courseId) =>
    (await announcementFiles.drop(step, { course_id: courseId })) > 0 ||
    (await courseImages.drop(step, { course_id: courseId })) > 0 ||
    memberImporter.purge(step, courseId),
});
