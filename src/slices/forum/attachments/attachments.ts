/** Files of questions and answers: added first, then sent with the text. */

import { namelessEnding } from "#engines/documents/metadata/nameless-ending.ts";
import { readingTypeOf } from "#engines/documents/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { textAttachments, unsentFilesMax } from "#kernel/attachments/text-attachments.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import type { Attachment } from "../schema.ts";
import type { ForumTables, ThreadAttachmentsTable } from "../tables.ts";

export const threadFiles = textAttachments<ForumTables, ThreadAttachmentsTable>({
  table: "thread_attachments",
  unsent: { thread_id: null, reply_id: null },
  tooMany: {
    code: "too_many_attachments",
    message: `You've added ${unsentFilesMax} files without sending them. Send your text first. Unused files are deleted after a day.`,
  },
  ownStorage: {
    bytesMax: async (db) => (await loadStorageLimits(db)).questionBytesMax,
    files: translatable("Your files in this course's questions and answers"),
    advice: "Share a link to the file instead.",
  },
  unusable: {
    field: "attachmentIds",
    message: "You can't use one of these files here, or it was already sent. Add it again.",
  },
});

/** The file for the API. Its name often has its author's, so it's only for people who may know who that is. */
export function attachmentOf(row: ThreadAttachmentsTable, isAuthorKnown: boolean): Attachment {
  const file = fileOf(row);
  const ending = namelessEnding(file.fileName, readingTypeOf(file.mediaType, file.fileName));
  return { attachmentId: row.id, file: isAuthorKnown ? file : { ...file, fileName: `file${ending}` } };
}
