/** The images of pages. Their material holds them, so they are removed, restored and deleted with it. */
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { holderOf } from "../material/materials.ts";
import type { MaterialsTables, PageImagesTable } from "../tables.ts";

export const pageImages = attachments<MaterialsTables, PageImagesTable>({
  table: "material_page_images",
  key: ["id"],
  holder: (row) => holderOf(row.material_id),
});

/** The image for the API. */
export function pageImageOf(row: PageImagesTable) {
  return { imageId: row.id, file: fileOf(row) };
}
