/** The tables of the courses slice. */

import { z } from "zod";
import type { CourseRole } from "#contributions/membership.ts";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { CopyNote } from "#kernel/declare/course-life.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { Language } from "#shared/languages.ts";
import { announcementTables } from "./announcements/tables.ts";
import { assignTables } from "./assign/tables.ts";
import { groupTables } from "./groups/tables.ts";
import { memberImportTables } from "./imports/tables.ts";
import type { LinkRole } from "./members/course-link-schema.ts";
import { obligationTables } from "./obligations/tables.ts";
import type { CopyState, EnrollmentOrigin } from "./schema.ts";
import { signUpTables } from "./sign-up/tables.ts";
import { Absence } from "./stored-values.ts";

export const coursesTables = declareTables({
  /** A link that lets people join a course. */
  course_links: table({
    columns: {
      id: text,
      course_id: text,
      label: text,
      role: text.as<LinkRole>(),
      /** The secret is derived from this and the master key. */
      secret_id: text,
      secret_hash: text,
      uses: integer,
      uses_max: integer.orNull,
      expires_at: integer,
      made_by: text,
      made_at: integer,
      revoked_at: integer.orNull,
      revoked_by: text.orNull,
      /** The section that people join with it. */
      section_id: text.orNull,
    },
    key: ["id"],
    unique: { course_links_by_secret: ["secret_hash"] },
    indexes: { course_links_by_course: ["course_id", "id"] },
    personal: ["made_by", "revoked_by"],
    person: { authored: ["made_by", "revoked_by"], forStaff: ["label"], inView: true },
  }),

  courses: table({
    columns: {
      id: text,
      code: text,
      /** The normalized code, which must be unique (`keys.ts`). */
      code_key: text,
      term: text,
      term_key: text,
      title: text,
      summary: text,
      /** Without the hyphen that people see. */
      join_code: text,
      version: integer,
      created_by: text,
      created_at: integer,
      updated_by: text,
      updated_at: integer,
      /** An IANA time zone. */
      time_zone: text,
      /** False for a draft, which only instructors can see. */
      published: flag.withDefault(true),
      /** True while it is being copied. No one can see it then. */
      staged: flag.withDefault(false),
      archived_at: integer.orNull,
      archived_by: text.orNull,
      /** When it was archived. What falls due later isn't missing. Null if that isn't known, so that deadlines go on passing. */
      stopped_at: integer.orNull,
      trashed_at: integer.orNull,
      trashed_by: text.orNull,
      /** The limit for its files. Null for the school's default. */
      storage_bytes_max: integer.orNull,
      /** True if no one can join with it. */
      join_code_off: flag.withDefault(false),
      /** The language of its content. Null for English. */
      language: text.as<Language>().orNull,
    },
    key: ["id"],
    unique: { courses_by_code: ["code_key", "term_key"], courses_by_join_code: ["join_code"] },
    indexes: { courses_by_trash: ["trashed_at", "id"], courses_by_term: ["term_key", "id"] },
    personal: ["created_by", "updated_by", "archived_by", "trashed_by"],
    person: { authored: ["created_by", "updated_by", "archived_by", "trashed_by"], inView: true },
  }),

  enrollments: table({
    columns: {
      id: text,
      course_id: text,
      person_id: text,
      role: text.as<CourseRole>(),
      origin: text.as<EnrollmentOrigin>(),
      /** When they first joined. */
      since: integer,
      ended_at: integer.orNull,
      ended_by: text.orNull,
      /** The link or import that it came from. */
      origin_id: text.orNull,
      /** True if, as a teaching assistant, they only see their sections. */
      limited: flag.orNull,
      absences: json(z.array(Absence).readonly()).withDefault([]),
    },
    key: ["id"],
    // There is only ever one enrollment per person and course. It is ended and restarted, never duplicated.
    unique: { enrollments_by_person: ["person_id", "course_id"] },
    indexes: { enrollments_by_course: ["course_id", "id"], enrollments_by_origin: ["origin_id", "id"] },
    personal: ["person_id", "ended_by"],
    person: { theirs: ["person_id"], authored: ["ended_by"], shown: { by: "enrollments" }, inView: true },
  }),

  /** A part of the class, such as a Tuesday lab. */
  sections: table({
    columns: {
      id: text,
      course_id: text,
      name: text,
      /** The normalized name, which must be unique in the course. */
      name_key: text,
    },
    key: ["id"],
    unique: { sections_by_course: ["course_id", "name_key"] },
    personal: [],
  }),

  ...signUpTables,

  ...announcementTables,

  /** An image in instructions, an announcement or a description. */
  course_images: table({
    columns: { id: text, course_id: text, ...fileColumns },
    key: ["id"],
    indexes: { course_images_by_course: ["course_id"] },
    personal: [],
  }),

  /** A heading in a course's outline. */
  course_headings: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      published: flag,
      /** Ascending within the course. */
      position: integer,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["id"],
    indexes: { course_headings_by_course: ["course_id", "position"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** A module, such as a week or a topic. Its contents belong to their own slices. */
  course_modules: table({
    columns: {
      id: text,
      course_id: text,
      /** Its heading. Null for modules before the first one. */
      heading_id: text.orNull,
      title: text,
      summary: text,
      published: flag,
      /** Ascending within the heading. */
      position: integer,
      version: integer,
      updated_by: text,
      updated_at: integer,
      removed_at: integer.orNull,
    },
    key: ["id"],
    indexes: { course_modules_by_course: ["course_id", "heading_id", "position"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  // Tables are erased in this order, and a group keeps the dates of an erased member's sections. So groups come first.
  ...groupTables,

  /** The students and staff of sections. A row outlasts the enrollment, so that a restored enrollment gets its sections back. */
  section_members: table({
    columns: { section_id: text, person_id: text, course_id: text },
    key: ["section_id", "person_id"],
    indexes: {
      section_members_by_course: ["course_id"],
      section_members_by_person: ["person_id", "course_id"],
    },
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: { by: "sections" }, inView: true },
  }),

  terms: table({
    columns: {
      id: text,
      name: text,
      /** Normalized like the term of a course, because courses belong to the term with the same name. */
      name_key: text,
      /** `2026-09-01`, in the school's time zone. */
      first_day: text,
      last_day: text,
      current: flag,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["id"],
    unique: { terms_by_name: ["name_key"] },
    indexes: { terms_by_day: ["first_day", "id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** One row, `school`, with the defaults for all courses. */
  course_defaults: table({
    columns: { id: text, storage_bytes_max: integer },
    key: ["id"],
    personal: [],
  }),

  /** A requested copy of a course: in progress, done or failed. */
  course_copies: table({
    columns: {
      id: text,
      source_id: text,
      /** The new course. No one can see it until the copy is complete. */
      course_id: text,
      asked_by: text,
      asked_at: integer,
      choices: textList,
      shift_days: integer,
      state: text.as<CopyState>(),
      done: integer,
      total: integer.orNull,
      reason: text.orNull,
      ended_at: integer.orNull,
      notes: json(z.array(CopyNote).readonly()).withDefault([]),
    },
    key: ["id"],
    // The row is kept after the unfinished course is deleted, because it says why the copy failed.
    outlivesCourse: true,
    indexes: { course_copies_by_person: ["asked_by", "id"], course_copies_by_end: ["ended_at", "id"] },
    personal: ["asked_by"],
    person: { authored: ["asked_by"], inView: true },
  }),

  ...assignTables,

  ...obligationTables,

  ...memberImportTables,
});

export type CoursesTables = RowsOf<typeof coursesTables>;
export type CourseLinksTable = CoursesTables["course_links"];
export type CoursesTable = CoursesTables["courses"];
export type EnrollmentsTable = CoursesTables["enrollments"];
export type AnnouncementsTable = CoursesTables["announcements"];
export type AnnouncementFilesTable = CoursesTables["announcement_files"];
export type CourseImagesTable = CoursesTables["course_images"];
export type CourseHeadingsTable = CoursesTables["course_headings"];
export type CourseModulesTable = CoursesTables["course_modules"];
export type GroupSetsTable = CoursesTables["group_sets"];
export type CourseGroupsTable = CoursesTables["course_groups"];
export type GroupMembersTable = CoursesTables["group_members"];
export type TermsTable = CoursesTables["terms"];
export type CourseCopiesTable = CoursesTables["course_copies"];

/** Declares an operation with these tables. */
export const operation = operationFor<CoursesTables>();
