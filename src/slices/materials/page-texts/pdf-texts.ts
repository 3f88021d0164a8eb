/** The rows with the texts of a PDF's pages. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { requireThere } from "../material/materials.ts";
import type { MaterialsTable, MaterialsTables, PdfTextsTable } from "../tables.ts";

type Db = Kysely<MaterialsTables>;
type File = Pick<MaterialsTable, "id" | "sha256">;

/** Later pages of a book keep the text that is read without a model. */
export const textPagesMax = 500;

/** A query for the texts of the material's current file. */
export const textsOf = (db: Db, { id, sha256 }: File) =>
  db.selectFrom("material_pdf_texts").where("material_id", "=", id).where("file_hash", "=", sha256);

/** The numbers of the pages that have no text yet. */
export async function unreadPagesOf(db: Db, material: MaterialsTable): Promise<number[]> {
  const read = new Set((await textsOf(db, material).select("page").execute()).map(({ page }) => page));
  const count = material.media_type === "application/pdf" ? Math.min(textPagesMax, material.pages ?? 0) : 0;
  return Array.from({ length: count }, (_, at) => at + 1).filter((page) => !read.has(page));
}

/** Replaces the text that this page of the file had. */
export async function putText(tx: Db, row: PdfTextsTable): Promise<void> {
  await tx
    .insertInto("material_pdf_texts")
    .values(row)
    .onConflict((conflict) => conflict.columns(["material_id", "file_hash", "page"]).doUpdateSet(row))
    .execute();
}

export const pdfRefusals = {
  not_a_pdf: "failed_precondition",
  material_removed: "failed_precondition",
} as const;

export function requirePdf(material: MaterialsTable): void {
  requireThere(material);
  if (material.media_type !== "application/pdf")
    throw new Refusal("not_a_pdf", "Only the pages of a PDF get a text. Save the file as a PDF first.");
}
