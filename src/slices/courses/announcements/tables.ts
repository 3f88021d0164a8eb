/** The tables of announcements. */

import { textAttachmentColumns } from "#kernel/attachments/text-attachments.ts";
import { flag, integer, text } from "#kernel/declare/column.ts";
import { table } from "#kernel/declare/table.ts";

export const announcementTables = {
  announcements: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      body: text,
      posted_by: text,
      /** When it was posted, or will be. */
      posted_at: integer,
      removed_at: integer.orNull,
      /** False if scheduled. Only instructors can see it then. */
      posted: flag.withDefault(true),
      pinned: flag.withDefault(false),
      /** When its text last changed after it was posted. */
      edited_at: integer.orNull,
      version: integer.withDefault(1),
      updated_by: text.withDefault(""),
      updated_at: integer.withDefault(0),
      /** A copy whose date had passed. It isn't posted until someone gives it a new one. */
      needs_date: flag.withDefault(false),
    },
    key: ["id"],
    indexes: {
      announcements_by_course: ["course_id", "id"],
      announcements_by_time: ["course_id", "pinned", "posted_at", "id"],
      announcements_waiting: ["posted", "posted_at"],
    },
    personal: ["title", "body", "posted_by", "updated_by"],
    person: { authored: ["posted_by", "updated_by"], inView: true },
  }),

  /** Who has read which announcement, and when. */
  announcement_reads: table({
    columns: { announcement_id: text, person_id: text, course_id: text, read_at: integer },
    assistantsMay: "do anything",
    key: ["announcement_id", "person_id"],
    indexes: {
      announcement_reads_by_course: ["course_id", "announcement_id"],
      announcement_reads_by_person: ["person_id"],
    },
    personal: ["person_id", "read_at"],
    person: { theirs: ["person_id"], shown: "Announcements read", inView: true },
  }),

  announcement_files: table({
    columns: {
      ...textAttachmentColumns,
      /** Null until its announcement is posted. */
      announcement_id: text.orNull,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: {
      announcement_files_by_announcement: ["announcement_id", "id"],
      announcement_files_by_course: ["course_id", "added_by"],
      announcement_files_by_time: ["added_at"],
    },
    personal: ["added_by", "file_name"],
    person: { authored: ["added_by"], inView: true },
  }),
};
