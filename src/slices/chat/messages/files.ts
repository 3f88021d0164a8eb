/** Files of messages: added first, then sent with the text. */

import { hourMs } from "#base/time-units.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { textAttachments, unsentFilesMax } from "#kernel/attachments/text-attachments.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import type { ChatFile } from "../schema.ts";
import type { ChatFilesTable, ChatTables } from "../tables.ts";

export const chatFiles = textAttachments<ChatTables, ChatFilesTable>({
  table: "chat_files",
  unsent: { room_id: null, message_id: null },
  tooMany: {
    code: "too_many_attachments",
    message: `You've added ${unsentFilesMax} files without sending them. Unused files are deleted after a day.`,
  },
  ownStorage: {
    bytesMax: async (db) => (await loadStorageLimits(db)).questionBytesMax,
    files: translatable("Your files in this course's chat"),
    advice: "Delete a message with a file, or share a link instead.",
  },
  unusable: { field: "attachmentIds", message: "One of these files is no longer available. Add it again." },
});

export const dropUnsentFiles = scheduleFor<ChatTables>()({
  name: "chat.dropUnsentFiles",
  everyMs: hourMs,
  run: (run) => chatFiles.dropUnsent(run),
});

export function chatFileOf(row: ChatFilesTable): ChatFile {
  return { attachmentId: row.id, file: fileOf(row) };
}
