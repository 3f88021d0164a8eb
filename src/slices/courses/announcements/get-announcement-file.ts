import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { seesAnnouncementFile } from "./announcement-policy.ts";

/** Returns a file of an announcement. */
export const getAnnouncementFile = operation({
  name: "courses.getAnnouncementFile",
  summary: "Downloads a file from an announcement.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ fileId: idField("the file") }),
  output: FileReference,
  policy: seesAnnouncementFile,
  handle: async ({ found }) => fileOf(found.row),
});
