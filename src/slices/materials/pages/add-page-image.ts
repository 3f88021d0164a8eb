import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, requireStorage } from "#slices/courses/api.ts";
import { pageImages } from "../material/material-files.ts";
import { requireThere } from "../material/materials.ts";
import { storageRefusals } from "../material/storage.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField, PageImage, pageImageBytesMax, pageImagesMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { pageImageOf, requirePage } from "./pages.ts";

/** Adds an image to a page, which its Markdown can show with `![description](image:ID)`. */
export const addPageImage = operation({
  name: "materials.addPageImage",
  summary: "Adds an image to a page.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ materialId: materialIdField, uploadId: uploadIdField }),
  output: PageImage,
  policy: changesMaterial,
  refusals: {
    ...fileRefusals,
    ...storageRefusals,
    material_removed: "failed_precondition",
    not_a_page: "failed_precondition",
    too_many_images: "failed_precondition",
  },
  prepare: (context) =>
    requireAttachable(context, {
      kinds: ["png", "jpeg", "gif", "webp"],
      bytesMax: pageImageBytesMax,
      tooLarge: `An image in a page can have at most ${pageImageBytesMax} bytes.`,
    }),
  async handle(context) {
    const { actor, now, newId } = context;
    const { row } = context.found;
    requireThere(row);
    requirePage(row);
    await requireStorage(context, row.course_id, uploadOf(context).bytes);
    const columns = { id: newId(), material_id: row.id, created_by: changedBy(actor), created_at: now };
    const image = await pageImages.add(context, columns, {
      per: ["material_id"],
      max: pageImagesMax,
      code: "too_many_images",
      message: `A page can have at most ${pageImagesMax} images.`,
    });
    return pageImageOf(image);
  },
});
