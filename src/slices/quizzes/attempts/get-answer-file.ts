import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { seesAnswerFile } from "./policy.ts";

/** Returns a file that a student uploaded as an answer. */
export const getAnswerFile = operation({
  name: "quizzes.getAnswerFile",
  summary: "Downloads a file from an answer in a quiz.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ fileId: idField("the file") }),
  output: FileReference,
  policy: seesAnswerFile,
  handle: async ({ found }) => fileOf(found.row),
});
