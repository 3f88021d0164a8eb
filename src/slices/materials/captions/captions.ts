import type { Kysely } from "kysely";
import type { Caption } from "../schema.ts";
import type { CaptionsTable, MaterialsTables } from "../tables.ts";

/**
 * The captions of each material, in the order in which they were added. While its file isn't a recording, it has none:
 * they belong to an earlier revision, which students may never have seen.
 */
export async function captionsOf(
  db: Kysely<MaterialsTables>,
  materialIds: readonly string[],
): Promise<ReadonlyMap<string, Caption[]>> {
  const rows = await db
    .selectFrom("material_captions")
    .innerJoin("materials", "materials.id", "material_captions.material_id")
    .selectAll("material_captions")
    .select("materials.media_type as mediaType")
    .where("material_id", "in", materialIds)
    .orderBy("material_id")
    .orderBy("material_captions.id")
    .execute();
  const found = new Map<string, Caption[]>();
  for (const row of rows.filter(({ mediaType }) => isRecording(mediaType)))
    found.set(row.material_id, [...(found.get(row.material_id) ?? []), captionOf(row)]);
  return found;
}

export function isRecording(mediaType: string): boolean {
  return /^(audio|video)\//.test(mediaType);
}

export function captionOf(row: CaptionsTable): Caption {
  return { captionId: row.id, language: row.language, label: row.label, bytes: row.bytes };
}
