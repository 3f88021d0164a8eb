/** How this slice's own parts of a course, such as outline and announcements, are copied and deleted. */

import type { Kysely } from "kysely";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { HeldBlobs } from "#kernel/files/held-blobs.ts";
import { announcementFiles } from "./announcements/announcement-files.ts";
import { assignedRows } from "./assign/assign-life.ts";
import { courseImages, imageBytes, imageRows } from "./images/course-images.ts";
import { memberImporter } from "./imports/importer.ts";
import { purgeSections, sectionRows } from "./sections/section-life.ts";
import type { CoursesTables } from "./tables.ts";

const headingRows = coursePartFor<CoursesTables>()({
  choice: "outline",
  isItem: true,
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db.selectFrom("course_headings").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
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
  async write({ tx, courseId, by, now, newIdOf, shift }, rows) {
    for (const row of rows)
      await tx
        .insertInto("group_sets")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          sign_up_until: shift(row.sign_up_until),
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
  dates: ({ posted, title, posted_at: at }) => (posted === 0 ? [{ title, field: "publish_at", at }] : []),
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
          // What is scheduled in the old course is scheduled in the new one too.
          posted_at: row.posted === 1 ? now : shift(row.posted_at),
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

const purgedAtOnce = 300;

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
  async purge(step, courseId) {
    const { tx } = step;
    if (await purgeSections(tx, courseId)) return true;
    if (await purgeGroups(tx, courseId)) return true;
    if (await purgeAroundAnnouncements(step, courseId)) return true;
    if (await purgeMemberImports(step, courseId)) return true;
    if ((await courseImages.drop(step, { course_id: courseId })) > 0) return true;
    const assigned = ["kept_activities", "assignees", "assigned_activities"] as const;
    if (await dropRowsOfCourse(tx, assigned, courseId)) return true;
    const tables = [
      "announcements",
      "course_modules",
      "course_headings",
      "course_links",
      "enrollments",
    ] as const;
    return dropRowsOfCourse(tx, tables, courseId);
  },
});

/** Deletes the files of a course's announcements, then who has read them. Returns whether there is more. */
async function purgeAroundAnnouncements(
  { tx, blobs }: { readonly tx: Kysely<CoursesTables>; readonly blobs: HeldBlobs },
  courseId: string,
): Promise<boolean> {
  if ((await announcementFiles.drop({ tx, blobs }, { course_id: courseId })) > 0) return true;
  const read = await tx
    .selectFrom("announcement_reads")
    .select(["announcement_id", "person_id"])
    .where("course_id", "=", courseId)
    .orderBy("announcement_id")
    .limit(purgedAtOnce)
    .execute();
  const [first] = read;
  if (first === undefined) return false;
  const people = read.filter((row) => row.announcement_id === first.announcement_id);
  await tx
    .deleteFrom("announcement_reads")
    .where("announcement_id", "=", first.announcement_id)
    .where(
      "person_id",
      "in",
      people.map(({ person_id }) => person_id),
    )
    .execute();
  return true;
}

/**
 * Deletes a course's imports of members with their rows and files, then what they said. Returns whether there is more.
 */
async function purgeMemberImports(step: Step<CoursesTables>, courseId: string): Promise<boolean> {
  if (await memberImporter.purge(step, courseId)) return true;
  const { tx } = step;
  const imported = await tx
    .selectFrom("course_roster")
    .select("person_id")
    .where("course_id", "=", courseId)
    .limit(purgedAtOnce)
    .execute();
  if (imported.length === 0) return false;
  const ids = imported.map(({ person_id }) => person_id);
  await tx
    .deleteFrom("course_roster")
    .where("course_id", "=", courseId)
    .where("person_id", "in", ids)
    .execute();
  return true;
}

/** Deletes the group members of a course, then the groups, then the group sets. Returns whether there is more. */
async function purgeGroups(tx: Kysely<CoursesTables>, courseId: string): Promise<boolean> {
  const groups = await tx
    .selectFrom("group_sets")
    .innerJoin("course_groups", "course_groups.group_set_id", "group_sets.id")
    .select("course_groups.id as id")
    .where("group_sets.course_id", "=", courseId)
    .limit(purgedAtOnce)
    .execute();
  for (const { id } of groups) {
    for (const table of ["group_members", "former_group_members"] as const) {
      const people = await tx
        .selectFrom(table)
        .select("person_id")
        .where("group_id", "=", id)
        .limit(purgedAtOnce)
        .execute();
      if (people.length === 0) continue;
      const ids = people.map(({ person_id }) => person_id);
      await tx.deleteFrom(table).where("group_id", "=", id).where("person_id", "in", ids).execute();
      return true;
    }
  }
  if (groups.length > 0) {
    const ids = groups.map(({ id }) => id);
    await tx.deleteFrom("course_groups").where("id", "in", ids).execute();
    return true;
  }
  await tx.deleteFrom("group_sets").where("course_id", "=", courseId).execute();
  return false;
}
