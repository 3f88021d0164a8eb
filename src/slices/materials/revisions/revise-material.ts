import type { Kysely } from "kysely";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { changedBy } from "#slices/courses/api.ts";
import { wantDocument } from "../documents/documents.ts";
import { materialUpdated } from "../events.ts";
import { asPastRevision, holderOf } from "../material/materials.ts";
import { materialRows } from "../policy.ts";
import { revisionsMax } from "../schema.ts";
import type { MaterialsTable, MaterialsTables, RevisionColumns } from "../tables.ts";
import { shownSoFar } from "./shown-revisions.ts";

type Context = Pick<
  CommandContext<MaterialsTables, unknown, unknown>,
  "tx" | "actor" | "now" | "emit" | "blobs" | "enqueue"
>;

/**
 * Adds `content` as the new revision of a material and keeps the previous one. If there are too many, the oldest is
 * deleted.
 */
export async function reviseMaterial(
  { tx, actor, now, emit, blobs, enqueue }: Context,
  row: MaterialsTable,
  {
    content,
    note,
    text,
  }: { readonly content: RevisionColumns; readonly note: string; readonly text?: string },
): Promise<MaterialsTable> {
  const shown = await shownSoFar(tx, row, now);
  await tx
    .insertInto("material_revisions")
    .values({ ...asPastRevision(row), shown })
    .execute();
  const updated = await materialRows.update({ tx, actor, now }, row, {
    ...content,
    revision: row.revision + 1,
    revision_note: note,
    revised_by: changedBy(actor),
    revised_at: now,
    revision_shown: 0,
  });
  const { revision } = updated;
  if (text !== undefined)
    await tx.insertInto("material_page_texts").values({ material_id: row.id, revision, text }).execute();
  if (content.sha256 !== "") {
    await blobs.hold(content, holderOf(row.id));
    await wantDocument({ tx, now, enqueue }, content, { courseId: row.course_id });
  }
  await forgetOldest(tx, blobs, updated);
  emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
  return updated;
}

/** All blobs of a material, for its revisions, images and captions. */
export async function blobsOf(
  db: Kysely<MaterialsTables>,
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

async function forgetOldest(
  tx: Kysely<MaterialsTables>,
  blobs: Context["blobs"],
  row: Pick<MaterialsTable, "id" | "revision">,
): Promise<void> {
  const past = await tx
    .selectFrom("material_revisions")
    .select(["revision", "sha256"])
    .where("material_id", "=", row.id)
    .orderBy("revision", "desc")
    .offset(revisionsMax - 1)
    .limit(2)
    .execute();
  for (const { revision, sha256 } of past) {
    for (const table of ["material_revisions", "material_page_texts"] as const)
      await tx.deleteFrom(table).where("material_id", "=", row.id).where("revision", "=", revision).execute();
    const inUse = (await blobsOf(tx, row.id)).some((blob) => blob.sha256 === sha256);
    if (sha256 !== "" && !inUse) await blobs.release(sha256, holderOf(row.id));
  }
}
