import { z } from "zod";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";
import { hidesNamesField, namesInAttempt, shownFile } from "../results/hidden-names.ts";
import { operation } from "../tables.ts";
import { seesAnswerFile } from "./policy.ts";

/** Returns a file that a student uploaded as an answer. */
export const getAnswerFile = operation({
  name: "quizzes.getAnswerFile",
  summary: "Downloads a file from an answer in a quiz.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ fileId: idField("the file"), hidesNames: hidesNamesField }),
  output: FileReference,
  policy: seesAnswerFile,
  handle: async ({ input, found: { row }, db }) =>
    shownFile(await namesInAttempt(db, row, input.hidesNames), row),
});
