/** The tables of the courses slice. */
import type { Language } from "#base/languages.ts";
import type { CourseRole } from "#contributions/membership.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import type { TextAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { type AssignTables, assignTables } from "./assign/tables.ts";
import { type MemberImportTables, memberImportTables } from "./imports/tables.ts";
import type { LinkRole } from "./members/course-link-schema.ts";
import type { CopyState, EnrollmentOrigin } from "./schema.ts";

export interface CoursesTable {
  id: string;
  code: string;
  /** The normalized code, which must be unique (`keys.ts`). */
  code_key: string;
  term: string;
  term_key: string;
  title: string;
  summary: string;
  /** Without the hyphen that people see. */
  join_code: string;
  /** 1 if no one can join with it. */
  join_code_off: 0 | 1;
  /** An IANA time zone. Null for older courses, which use the school's. */
  time_zone: string | null;
  /** The language of its content. Null for English, and missing during the upgrade that adds it. */
  language?: Language | null | undefined;
  /** 0 for a draft, which only instructors can see. */
  published: 0 | 1;
  /** 1 while it is being copied. No one can see it then. */
  staged: 0 | 1;
  archived_at: number | null;
  archived_by: string | null;
  trashed_at: number | null;
  trashed_by: string | null;
  /** The limit for its files. Null for the school's default. */
  storage_bytes_max: number | null;
  version: number;
  created_by: string;
  created_at: number;
  updated_by: string;
  updated_at: number;
}

export interface EnrollmentsTable {
  id: string;
  course_id: string;
  person_id: string;
  role: CourseRole;
  origin: EnrollmentOrigin;
  /** The link or import that it came from. */
  origin_id: string | null;
  /** When the current enrollment started, or last restarted. */
  since: number;
  ended_at: number | null;
  ended_by: string | null;
  /** 1 if, as a teaching assistant, they only see their sections. Missing during the upgrade that adds it. */
  limited?: 0 | 1 | null | undefined;
}

/** A part of the class, such as a Tuesday lab. */
export interface SectionsTable {
  id: string;
  course_id: string;
  name: string;
  /** The normalized name, which must be unique in the course. */
  name_key: string;
}

/** The students and staff of sections. A row outlasts the enrollment, so that restoring that restores this too. */
export interface SectionMembersTable {
  section_id: string;
  person_id: string;
  course_id: string;
}

/** A link that lets people join a course. */
export interface CourseLinksTable {
  id: string;
  course_id: string;
  label: string;
  role: LinkRole;
  /** The section that people join with it. Missing during the upgrade that adds it. */
  section_id?: string | null | undefined;
  /** The secret is derived from this and the master key. */
  secret_id: string;
  secret_hash: string;
  uses: number;
  uses_max: number | null;
  expires_at: number;
  made_by: string;
  made_at: number;
  revoked_at: number | null;
  revoked_by: string | null;
}

export interface AnnouncementsTable {
  id: string;
  course_id: string;
  title: string;
  body: string;
  posted_by: string;
  /** When it was posted, or will be. */
  posted_at: number;
  /** 0 if scheduled. Only instructors can see it then. */
  posted: 0 | 1;
  pinned: 0 | 1;
  /** When its text last changed after it was posted. */
  edited_at: number | null;
  removed_at: number | null;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** Who has read which announcement, and when. */
export interface AnnouncementReadsTable {
  announcement_id: string;
  person_id: string;
  course_id: string;
  read_at: number;
}

export interface AnnouncementFilesTable extends TextAttachmentColumns {
  /** Null until its announcement is posted. */
  announcement_id: string | null;
}

/** An image in instructions, an announcement or a description. */
export interface CourseImagesTable extends FileColumns {
  id: string;
  course_id: string;
}

/** A heading in a course's outline. */
export interface CourseHeadingsTable {
  id: string;
  course_id: string;
  title: string;
  published: 0 | 1;
  /** Ascending within the course. */
  position: number;
  version: number;
  updated_by: string;
  updated_at: number;
}

export interface GroupSetsTable {
  id: string;
  course_id: string;
  name: string;
  /** The normalized name, which must be unique in the course. */
  name_key: string;
  size_max: number | null;
  /** 1 if students choose their own groups. */
  sign_up: number;
  sign_up_until: number | null;
  removed_at: number | null;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** A module, such as a week or a topic. Its contents belong to their own slices. */
export interface CourseModulesTable {
  id: string;
  course_id: string;
  /** Its heading. Null for modules before the first one. */
  heading_id: string | null;
  title: string;
  summary: string;
  published: 0 | 1;
  /** Ascending within the heading. */
  position: number;
  version: number;
  updated_by: string;
  updated_at: number;
  removed_at: number | null;
}

export interface CourseGroupsTable {
  id: string;
  group_set_id: string;
  name: string;
  name_key: string;
  removed_at: number | null;
}

/** The current members of groups. */
export interface GroupMembersTable {
  group_set_id: string;
  person_id: string;
  group_id: string;
  since: number;
}

/** Former members of groups. The group's submissions from their time are still theirs. */
export interface FormerGroupMembersTable {
  id: string;
  group_set_id: string;
  group_id: string;
  person_id: string;
  since: number;
  until: number;
  ended_by: string;
}

export interface TermsTable {
  id: string;
  name: string;
  /** Normalized like the term of a course, because courses belong to the term with the same name. */
  name_key: string;
  /** `2026-09-01`, in the school's time zone. */
  first_day: string;
  last_day: string;
  current: 0 | 1;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** A requested copy of a course: in progress, done or failed. */
export interface CourseCopiesTable {
  id: string;
  source_id: string;
  /** The new course. No one can see it until the copy is complete. */
  course_id: string;
  asked_by: string;
  asked_at: number;
  /** A JSON array. */
  choices: string;
  shift_days: number;
  state: CopyState;
  done: number;
  total: number | null;
  reason: string | null;
  ended_at: number | null;
  /** A JSON array of `CopyNote`. */
  notes: string;
}

/** One row, `school`, with the defaults for all courses. */
export interface CourseDefaultsTable {
  id: string;
  storage_bytes_max: number;
}

export interface CoursesTables extends AssignTables, MemberImportTables {
  course_links: CourseLinksTable;
  courses: CoursesTable;
  enrollments: EnrollmentsTable;
  sections: SectionsTable;
  section_members: SectionMembersTable;
  announcements: AnnouncementsTable;
  announcement_reads: AnnouncementReadsTable;
  announcement_files: AnnouncementFilesTable;
  course_images: CourseImagesTable;
  course_headings: CourseHeadingsTable;
  course_modules: CourseModulesTable;
  group_sets: GroupSetsTable;
  course_groups: CourseGroupsTable;
  group_members: GroupMembersTable;
  former_group_members: FormerGroupMembersTable;
  terms: TermsTable;
  course_defaults: CourseDefaultsTable;
  course_copies: CourseCopiesTable;
}

/** All tables, with the columns that contain personal data. */
export const coursesTables: Readonly<Record<keyof CoursesTables, TableFacts>> = {
  courses: { personal: ["created_by", "updated_by", "archived_by", "trashed_by"] },
  enrollments: { personal: ["person_id", "ended_by"] },
  sections: { personal: [] },
  section_members: { personal: ["person_id"] },
  announcements: { personal: ["title", "body", "posted_by", "updated_by"] },
  announcement_reads: { personal: ["person_id", "read_at"] },
  announcement_files: { personal: ["added_by", "file_name"] },
  course_images: { personal: [] },
  course_headings: { personal: ["updated_by"] },
  course_modules: { personal: ["updated_by"] },
  group_sets: { personal: ["updated_by"] },
  course_groups: { personal: [] },
  group_members: { personal: ["person_id"] },
  former_group_members: { personal: ["person_id", "ended_by"] },
  terms: { personal: ["updated_by"] },
  course_defaults: { personal: [] },
  course_copies: { personal: ["asked_by"] },
  course_links: { personal: ["made_by", "revoked_by"] },
  ...assignTables,
  ...memberImportTables,
};

/** Declares an operation with these tables. */
export const operation = operationFor<CoursesTables>();
