/** The text and images of pages, and the refusal for materials that aren't pages. */
import type { Kysely } from "kysely";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { MaterialsTable, MaterialsTables, PageImagesTable } from "../tables.ts";

export function requirePage(row: MaterialsTable): void {
  if (row.kind !== "page") throw new Refusal("not_a_page", `This material is a ${row.kind}, not a page.`);
}

/** The Markdown of a page at one of its revisions. */
export async function pageText(
  db: Kysely<MaterialsTables>,
  materialId: string,
  revision: number,
): Promise<string> {
  const row = await db
    .selectFrom("material_page_texts")
    .select("text")
    .where("material_id", "=", materialId)
    .where("revision", "=", revision)
    .executeTakeFirst();
  if (row === undefined)
    throw new Refusal("not_found", `Revision ${revision} of this page is no longer kept.`);
  return row.text;
}

/** The image for the API. */
export function pageImageOf(row: PageImagesTable) {
  return { imageId: row.id, file: fileOf(row) };
}
