/** Reads the questions and flashcards that were made from materials. */
import type { Kysely } from "kysely";
import { placeAddress } from "#base/place-address.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { tablesOf } from "#engines/store/port.ts";
import { materialSubject, type OutlinedMaterial } from "#slices/materials/api.ts";
import type { Passage } from "../schema.ts";
import type { PracticeExtractsTable, PracticeTables } from "../tables.ts";

/** An extract without its content and quote, which lists don't need. */
export interface Extract extends Pick<PracticeExtractsTable, "id" | "kind" | "prompt" | "heading" | "place"> {
  readonly materialId: string;
  readonly materialTitle: string;
}

interface ExtractQuery {
  readonly courseId: string;
  /** Only those that the reader can open. */
  readonly materials: readonly OutlinedMaterial[];
  readonly kind: Extract["kind"];
  readonly ids?: readonly string[] | undefined;
}

/** The extracts of these materials in reading order, each once. A replaced text gives none until it's read again. */
export async function currentExtracts(
  db: Kysely<PracticeTables>,
  { courseId, materials, kind, ids }: ExtractQuery,
): Promise<Extract[]> {
  if (materials.length === 0 || ids?.length === 0) return [];
  const sources = await sourcesIn(db, courseId);
  const rows = await db
    .selectFrom("practice_extracts")
    .select(["id", "kind", "prompt", "material_id as materialId", "heading", "place"])
    .where("course_id", "=", courseId)
    .where("kind", "=", kind)
    .$if(ids !== undefined, (query) => query.where("id", "in", ids ?? []))
    .orderBy("position")
    .execute();
  const byMaterial = Map.groupBy(rows, ({ materialId }) => materialId);
  const extracts = new Map<string, Extract>();
  for (const { materialId, revision, title } of materials)
    if (sources.get(materialId)?.revision === revision)
      for (const row of byMaterial.get(materialId) ?? [])
        if (!extracts.has(row.id)) extracts.set(row.id, { ...row, materialTitle: title });
  return [...extracts.values()];
}

/** The materials that have been read, by id. */
export const sourcesIn = oncePerSnapshot(async (database, courseId: string) => {
  const rows = await tablesOf<PracticeTables>(database)
    .selectFrom("practice_sources")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  return new Map(rows.map((row) => [row.material_id, row]));
});

/** The content of an extract that was just listed, and the passage that it comes from. */
export async function openExtract(
  db: Kysely<PracticeTables>,
  courseId: string,
  { id, materialId, materialTitle, place }: Extract,
): Promise<{ readonly content: string; readonly passage: Passage }> {
  const { content, quote } = await db
    .selectFrom("practice_extracts")
    .select(["content", "quote"])
    .where("course_id", "=", courseId)
    .where("id", "=", id)
    .where("material_id", "=", materialId)
    .executeTakeFirstOrThrow();
  const path = placeAddress(materialSubject.path({ courseId, id: materialId }), place, quote);
  return { content, passage: { title: materialTitle, quote, path } };
}
