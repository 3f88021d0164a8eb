import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { followsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { seenSlides } from "./files.ts";

/** Each browser draws the slides itself, so the room only sends the number of the page. */
export const downloadSlides = operation({
  name: "live-classes.downloadSlides",
  summary: "Downloads the slides of a live class.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ classId: classIdField }),
  output: FileReference,
  policy: followsClass,
  async handle({ found, db }) {
    const slides = await seenSlides(db, found);
    if (slides === null) throw new Refusal("not_found", "This class has no slides yet.");
    return fileOf(slides);
  },
});
