/**
 * The files of a material: the current one, those of earlier revisions, images and captions. The material holds them
 * all under one name, so they are removed, restored and deleted with it.
 */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import type { Step } from "#kernel/declare/step.ts";
import type {
  CaptionsTable,
  MaterialRevisionsTable,
  MaterialsTable,
  MaterialsTables,
  PageImagesTable,
} from "../tables.ts";

type Db = Kysely<MaterialsTables>;
type Writer = Pick<Step<MaterialsTables>, "tx" | "blobs">;

const holderOf = (materialId: string) => `materials:${materialId}`;

/** Two revisions can have the same file, and so can two captions. */
function heldBy<Row extends { readonly sha256: string }>(materialIdOf: (row: Row) => string) {
  return {
    holder: (row: Row) => holderOf(materialIdOf(row)),
    isStillUsed: async (db: Db, row: Row) =>
      (await blobsOf(db, materialIdOf(row))).some(({ sha256 }) => sha256 === row.sha256),
  };
}

/** The rows of materials. Links and pages have no file. */
export const currentFiles = attachments<MaterialsTables, MaterialsTable>({
  table: "materials",
  key: ["id"],
  ...heldBy((row: MaterialsTable) => row.id),
});

export const pastRevisions = attachments<MaterialsTables, MaterialRevisionsTable>({
  table: "material_revisions",
  key: ["material_id", "revision"],
  ...heldBy((row: MaterialRevisionsTable) => row.material_id),
});

export const pageImages = attachments<MaterialsTables, PageImagesTable>({
  table: "material_page_images",
  key: ["id"],
  ...heldBy((row: PageImagesTable) => row.material_id),
});

export const captionFiles = attachments<MaterialsTables, CaptionsTable>({
  table: "material_captions",
  key: ["id"],
  withoutMediaType: true,
  ...heldBy((row: CaptionsTable) => row.material_id),
});

/** Releases all files of a material but keeps their rows, so that it can be restored until the files are deleted. */
export async function releaseFiles({ tx, blobs }: Writer, materialId: string): Promise<void> {
  for (const { sha256 } of await blobsOf(tx, materialId)) await blobs.release(sha256, holderOf(materialId));
}

/** Undoes `releaseFiles`. Refuses if one of the files is already being deleted. */
export async function holdFilesAgain({ tx, blobs }: Writer, materialId: string): Promise<void> {
  for (const blob of await blobsOf(tx, materialId)) await blobs.hold(blob, holderOf(materialId));
}

/** All blobs of a material, for its revisions, images and captions. */
export async function blobsOf(
  db: Db,
  materialId: string,
): Promise<{ readonly sha256: string; readonly bytes: number }[]> {
  const found = new Map<string, number>();
  for (const table of ["material_revisions", "material_page_images", "material_captions"] as const)
    for (const { sha256, bytes } of await db
      .selectFrom(table)
      .select(["sha256", "bytes"])
      .where("material_id", "=", materialId)
      .execute())
      found.set(sha256, bytes);
  const current = await db
    .selectFrom("materials")
    .select(["sha256", "bytes"])
    .where("id", "=", materialId)
    .executeTakeFirst();
  if (current !== undefined) found.set(current.sha256, current.bytes);
  found.delete("");
  return [...found].map(([sha256, bytes]) => ({ sha256, bytes }));
}
