/** Files of announcements: added first, then posted with the text. */
import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { textAttachments, unsentFilesMax } from "#kernel/attachments/text-attachments.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { HeldBlobs } from "#kernel/files/held-blobs.ts";
import type { AnnouncementFilesTable, CoursesTables } from "../tables.ts";
import type { AnnouncementFile } from "./announcement-schema.ts";

type Db = Kysely<CoursesTables>;

export const announcementFiles = textAttachments<CoursesTables, AnnouncementFilesTable>({
  table: "announcement_files",
  unsent: { announcement_id: null },
  tooMany: {
    code: "too_many_files",
    message: `You've added ${unsentFilesMax} files that aren't in any announcement yet. Post them first. Unused files are deleted after a day.`,
  },
  ownStorage: null,
  unusable: {
    field: "fileIds",
    message: "You can't use one of these files here, or it's already in another announcement. Add it again.",
  },
});

export const dropUnsentFiles = scheduleFor<CoursesTables>()({
  name: "courses.dropUnsentFiles",
  everyMs: hourMs,
  run: announcementFiles.dropUnsent,
});

/** The file for the API. */
export function announcementFileOf(row: AnnouncementFilesTable): AnnouncementFile {
  return { fileId: row.id, file: fileOf(row) };
}

/** Sets the files of an announcement. New ones must belong to the author, and missing ones are deleted. */
export async function setFiles(
  { tx, blobs }: { readonly tx: Db; readonly blobs: HeldBlobs },
  fileIds: readonly string[],
  {
    announcementId,
    courseId,
    personId,
  }: { readonly announcementId: string; readonly courseId: string; readonly personId: string },
): Promise<void> {
  const to = { announcement_id: announcementId };
  const before = await announcementFiles.list(tx, to);
  const removed = before.filter(({ id }) => !fileIds.includes(id));
  const added = fileIds.filter((fileId) => !before.some(({ id }) => id === fileId));
  await announcementFiles.remove({ tx, blobs }, removed);
  await announcementFiles.send(tx, added, { courseId, personId, to });
}

/** Gives another announcement the same files. */
export async function copyFiles(step: Step<CoursesTables>, fromId: string, toId: string): Promise<void> {
  for (const file of await announcementFiles.list(step.tx, { announcement_id: fromId }))
    await announcementFiles.insert(step, { ...file, id: step.newId(), announcement_id: toId });
}
