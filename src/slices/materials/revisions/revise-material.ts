import type { CommandContext } from "#kernel/declare/operation.ts";
import { changedBy } from "#slices/courses/api.ts";
import { wantDocument } from "../documents/documents.ts";
import { materialUpdated } from "../events.ts";
import { currentFiles, pastRevisions } from "../material/material-files.ts";
import { asPastRevision } from "../material/materials.ts";
import { wantFormulas } from "../page-texts/read-pdf-job.ts";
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
  context: Context,
  row: MaterialsTable,
  {
    content,
    note,
    text,
  }: { readonly content: RevisionColumns; readonly note: string; readonly text?: string },
): Promise<MaterialsTable> {
  const { tx, actor, now, emit } = context;
  const shown = await shownSoFar(tx, row, now);
  await pastRevisions.insert(context, { ...asPastRevision(row), shown });
  const withContent = await currentFiles.update(context, row, content);
  const updated = await materialRows.update(context, withContent, {
    revision: row.revision + 1,
    revision_note: note,
    revised_by: changedBy(actor),
    revised_at: now,
    revision_shown: 0,
  });
  const { revision } = updated;
  if (text !== undefined)
    await tx.insertInto("material_page_texts").values({ material_id: row.id, revision, text }).execute();
  if (content.sha256 !== "") await wantDocument(context, content, { courseId: row.course_id });
  await wantFormulas(context, updated);
  await forgetOldest(context, updated);
  emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
  return updated;
}

async function forgetOldest(context: Context, { id }: MaterialsTable): Promise<void> {
  const past = await pastRevisions.list(context.tx, { material_id: id });
  const oldest = past.toReversed().slice(revisionsMax - 1);
  await pastRevisions.remove(context, oldest);
  for (const { revision } of oldest)
    await context.tx
      .deleteFrom("material_page_texts")
      .where("material_id", "=", id)
      .where("revision", "=", revision)
      .execute();
}
