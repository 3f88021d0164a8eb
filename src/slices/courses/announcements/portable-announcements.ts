/** How announcements and their files travel in Lyceum's own export. */
import { z } from "zod";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { announcementRemoved } from "../events.ts";
import { announcementSubject } from "../subjects.ts";
import { type CoursesTables, coursesTables } from "../tables.ts";
import {
  announcementBodyField,
  announcementFileBytesMax,
  announcementFilesMax,
  announcementsMax,
  announcementTitleField,
} from "./announcement-schema.ts";

type AnnouncementRow = CoursesTables["announcements"];
type FileRow = CoursesTables["announcement_files"];

export const portableAnnouncements: PortablePart<CoursesTables, AnnouncementRow, AnnouncementRow> = {
  name: "announcement",
  schema: rowSchema(coursesTables.announcements, {
    title: announcementTitleField,
    body: announcementBodyField,
    removed_at: reset(null),
  }),
  max: announcementsMax,
  hasNoDrafts: true,
  needsDates: true,
  titleOf: (row) => row.title,
  path: announcementSubject.path,
  async remove({ tx, now, emit, courseId }, id) {
    await tx
      .updateTable("announcements")
      .set({ removed_at: now, pinned: false })
      .where("id", "=", id)
      .execute();
    emit(announcementRemoved, { announcementId: id, courseId });
  },
};

export const portableAnnouncementFiles: PortablePart<CoursesTables, FileRow, FileRow> = {
  name: "announcement_files",
  schema: rowSchema(coursesTables.announcement_files, { bytes: z.int().max(announcementFileBytesMax) }),
  max: announcementFilesMax,
  owners: ["announcement"],
  ownerOf: (row) => row.announcement_id,
};
