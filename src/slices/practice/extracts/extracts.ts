/** Reads the questions and flashcards that were made from materials. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { tablesOf } from "#engines/store/port.ts";
import { placeAddress } from "#shared/place-address.ts";
import { materialSubject, type OutlinedMaterial } from "#slices/materials/api.ts";
import type { TermQuestion } from "#slices/question-bank/api.ts";
import { loadTopicFinder } from "#slices/skills/api.ts";
import type { Passage } from "../schema.ts";
import type { PracticeExtractsTable, PracticeTables } from "../tables.ts";

/** An extract without its content and quote, which lists don't need. */
export interface Extract
  extends Pick<PracticeExtractsTable, "id" | "kind" | "prompt" | "heading" | "place" | "status"> {
  readonly termId: string;
  /** The skill of its topic, or empty. */
  readonly skillId: string;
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

const ranks: Readonly<Record<Extract["status"], number>> = { suggested: 0, automatic: 1, approved: 2 };

/**
 * The extracts of these materials in reading order, one for each term, suggestions included. A removed topic gives none,
 * nor does a replaced text until it's read again.
 */
export async function currentExtracts(
  db: Kysely<PracticeTables>,
  { courseId, materials, kind, ids }: ExtractQuery,
): Promise<Extract[]> {
  if (materials.length === 0 || ids?.length === 0) return [];
  const sources = await sourcesIn(db, courseId);
  const rows = await db
    .selectFrom("practice_extracts")
    .select([
      "id",
      "kind",
      "prompt",
      "material_id as materialId",
      "heading",
      "place",
      "status",
      "term_id as termId",
      "skill_id as skillId",
    ])
    .where("course_id", "=", courseId)
    .where("kind", "=", kind)
    .$if(ids !== undefined, (query) => query.where("id", "in", ids ?? []))
    .orderBy("position")
    .execute();
  const byMaterial = Map.groupBy(rows, ({ materialId }) => materialId);
  const topicOf = await loadTopicFinder(db, courseId);
  const extracts: Extract[] = [];
  for (const { materialId, revision, title } of materials)
    if (sources.get(materialId)?.revision === revision)
      for (const row of byMaterial.get(materialId) ?? []) {
        const skillId = topicOf(row);
        if (skillId !== null) extracts.push({ ...row, skillId, materialTitle: title });
      }
  return bestOfEachTerm(extracts);
}

/** Where several materials define a term, the first of the highest rank is used. */
export function bestOfEachTerm<One extends Pick<Extract, "termId" | "status">>(
  extracts: readonly One[],
): One[] {
  const best = new Map<string, One>();
  for (const extract of extracts) {
    const earlier = best.get(extract.termId);
    if (earlier !== undefined && ranks[earlier.status] >= ranks[extract.status]) continue;
    best.delete(extract.termId);
    best.set(extract.termId, extract);
  }
  return [...best.values()];
}

/** The materials that have been read, by id. */
export const sourcesIn = oncePerSnapshot(
  async (database, courseId: string): Promise<ReadonlyMap<string, PracticeTables["practice_sources"]>> => {
    const rows = await tablesOf<PracticeTables>(database)
      .selectFrom("practice_sources")
      .selectAll()
      .where("course_id", "=", courseId)
      .execute();
    return new Map(rows.map((row) => [row.material_id, row]));
  },
);

export interface OpenExtract extends Extract {
  readonly content: string;
  readonly question: TermQuestion | null;
  readonly passage: Passage;
}

/** Adds the content to extracts that were just listed, and the passage that each comes from. */
export async function openExtracts(
  db: Kysely<PracticeTables>,
  courseId: string,
  extracts: readonly Extract[],
): Promise<OpenExtract[]> {
  if (extracts.length === 0) return [];
  const rows = await db
    .selectFrom("practice_extracts")
    .select(["id", "material_id", "content", "question", "quote"])
    .where("course_id", "=", courseId)
    .where(
      "id",
      "in",
      extracts.map(({ id }) => id),
    )
    .execute();
  const byKey = new Map(rows.map((row) => [row.material_id + row.id, row]));
  return extracts.map((extract) => {
    const { content, question, quote } = present(
      byKey.get(extract.materialId + extract.id),
      "it was just listed",
    );
    const path = placeAddress(
      materialSubject.path({ courseId, id: extract.materialId }),
      extract.place,
      quote,
    );
    return { ...extract, content, question, passage: { title: extract.materialTitle, quote, path } };
  });
}

/** The same for one. */
export async function openExtract(
  db: Kysely<PracticeTables>,
  courseId: string,
  extract: Extract,
): Promise<OpenExtract> {
  return present((await openExtracts(db, courseId, [extract]))[0], "one was asked for");
}
