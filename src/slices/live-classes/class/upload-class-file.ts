import { z } from "zod";
import { type FileRule, requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { pageImageBytesMax } from "#slices/materials/api.ts";
import { hostsClass } from "../policy.ts";
import { classIdField, slidesBytesMax } from "../schema.ts";
import { type ClassFileRow, operation } from "../tables.ts";
import { classFiles } from "./files.ts";

const rules: Readonly<Record<ClassFileRow["kind"], FileRule>> = {
  slides: { kinds: ["pdf"], bytesMax: slidesBytesMax, tooLarge: "Slides can have at most 100 MB." },
  board: {
    kinds: ["png"],
    bytesMax: pageImageBytesMax,
    tooLarge: "The picture of the whiteboard is too large.",
  },
};

/** The browser makes the picture of the whiteboard, because it has the fonts that people saw. */
export const uploadClassFile = operation({
  name: "live-classes.uploadClassFile",
  summary: "Adds or replaces the slides of a live class (a PDF), or the picture of its whiteboard (a PNG).",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({
    classId: classIdField,
    kind: z.enum(["slides", "board"]).default("slides"),
    uploadId: uploadIdField,
  }),
  output: z.object({}),
  policy: hostsClass,
  refusals: { ...fileRefusals, course_storage_full: "too_large" },
  prepare: (context) => requireAttachable(context, rules[context.input.kind]),
  async handle(context) {
    const { row, courseId } = context.found;
    const key = { class_id: row.id, kind: context.input.kind };
    await classFiles.drop(context, key);
    await requireStorage(context, courseId, uploadOf(context).bytes);
    await classFiles.add(context, { ...key, course_id: courseId });
    return {};
  },
});
