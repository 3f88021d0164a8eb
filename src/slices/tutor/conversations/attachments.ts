/** Files and photos that people ask about: added first, then sent with the question. */

import { textAttachments, unsentFilesMax } from "#kernel/attachments/text-attachments.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import type { TutorAttachmentsTable, TutorTables } from "../tables.ts";

/** For a file that isn't the asker's, or is in another course or conversation. */
export const unusableFile = {
  field: "attachmentId",
  message: "You can't use this file here. Attach it again.",
};

export const tutorFiles = textAttachments<TutorTables, TutorAttachmentsTable>({
  table: "tutor_attachments",
  unsent: { conversation_id: null, turn_id: null, text: null },
  tooMany: {
    code: "too_many_attachments",
    message: `You've attached ${unsentFilesMax} files without asking about them. Unused files are deleted after a day.`,
  },
  ownStorage: {
    bytesMax: async (db) => (await loadStorageLimits(db)).tutorBytesMax,
    files: translatable("Your files for the tutor in this course"),
    advice: "Delete conversations that you no longer need.",
  },
  unusable: unusableFile,
});
