import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";
import { isStaffOfImage } from "../policy.ts";
import { operation } from "../tables.ts";

/** The editor and the presenter show figures with it. */
export const downloadDeckImage = operation({
  name: "slides.downloadDeckImage",
  summary: "Downloads an image of a deck.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ imageId: idField("the image") }),
  output: FileReference,
  policy: isStaffOfImage,
  handle: async ({ found }) => fileOf(found.row),
});
