/** The API's types for announcements, and all limits. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField, PersonName, titleLengthMax } from "../schema.ts";

const announcementBodyLengthMax = 10_000;
/** Announcements per course, including removed ones. */
export const announcementsMax = 2_000;
/** Pinned announcements per course. More would bury each other. */
export const pinnedMax = 5;
/** How far ahead announcements can be scheduled. Later dates are typos. */
export const scheduledMsMax = 2 * 366 * dayMs;
/** Announcements that one call can mark as read. */
export const markReadMax = 100;
/** We count unread announcements up to this number. */
export const unreadCountMax = 100;
/** Files per announcement. */
export const announcementFilesMax = 5;
export const announcementFileBytesMax = 25 * 1024 ** 2;

export const announcementIdField = idField("the announcement");
export const announcementTitleField = lineField(titleLengthMax, "The title, in one line.");
export const announcementBodyField = z
  .string()
  .max(announcementBodyLengthMax)
  .meta({ description: "The announcement, in plain text or Markdown." });
export const pinnedField = z.boolean().meta({
  description: `Whether the announcement stays at the top of the list. A course can have up to ${pinnedMax} pinned announcements.`,
});
export const fileIdsField = z
  .array(idField("a file you added"))
  .max(announcementFilesMax)
  .meta({ description: "Files that you added with `addAnnouncementFile`." });

/** `scheduled`: only instructors see it, and no one is notified. `posted`: everyone in the course sees it. */
export const AnnouncementState = z.enum(["scheduled", "posted"]).meta({ id: "AnnouncementState" });
export type AnnouncementState = z.output<typeof AnnouncementState>;

/** Which announcements to list. */
export const AnnouncementList = z.enum(["posted", "scheduled", "removed"]).meta({ id: "AnnouncementList" });

export const AnnouncementFile = z
  .object({ fileId: z.string(), file: FileReference })
  .meta({ id: "AnnouncementFile" });
export type AnnouncementFile = z.output<typeof AnnouncementFile>;

/** How many of a course's students have read something. */
export const ReadCount = z.object({ read: z.int(), students: z.int() }).meta({ id: "ReadCount" });
export type ReadCount = z.output<typeof ReadCount>;

export const Announcement = z
  .object({
    announcementId: z.string(),
    courseId: z.string(),
    title: z.string(),
    body: z.string(),
    postedBy: PersonName,
    postedAt: z.int().meta({
      description:
        "When the announcement was or will be posted, in milliseconds UTC. If this time has passed, it's waiting for the course to be published.",
    }),
    removedAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null unless the announcement was removed." }),
    state: AnnouncementState,
    needsDate: z.boolean().meta({
      description: "Whether it was copied from another course, and isn't posted until it gets a `publishAt`.",
    }),
    isPinned: z.boolean(),
    isUnread: z
      .boolean()
      .meta({ description: "Whether you haven't read it yet. Always false for your own." }),
    editedAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null unless the announcement was edited." }),
    files: z.array(AnnouncementFile),
    readers: ReadCount.nullable().meta({ description: "Only for people who teach the course." }),
    version: z.int(),
  })
  .meta({ id: "Announcement" });
export type Announcement = z.output<typeof Announcement>;

export const AnnouncementReader = z
  .object({
    person: PersonName,
    readAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if unread." }),
  })
  .meta({ id: "AnnouncementReader" });

export const UnreadAnnouncements = z
  .object({ courseId: z.string(), unread: z.int() })
  .meta({ id: "UnreadAnnouncements" });
