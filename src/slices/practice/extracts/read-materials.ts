/** Keeps the extracts of a course in step with its materials. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { isSameJson } from "#base/json.ts";
import { guideVersion } from "#engines/guide/topics.ts";
import type { Database } from "#engines/store/port.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { updateWaitingJob } from "#kernel/jobs/job-queue.ts";
import { listMaterialOutline, materialSubject } from "#slices/materials/api.ts";
import { type IndexedPassage, passagesOfSources } from "#slices/search/api.ts";
import { organizationalMaterials, skillsDerived } from "#slices/skills/api.ts";
import { decisionsIn } from "../guide/decisions.ts";
import { storeRule } from "../rules/rules.ts";
import { job, type PracticeSourcesTable, type PracticeTables } from "../tables.ts";
import { loadExclusionFinder } from "./exclusions.ts";
import { sourcesIn } from "./extracts.ts";
import { makeExtracts, type NewExtract } from "./make-extracts.ts";

const wordsPerMinute = 180;
const rowsPerStep = 200;

/** Reads all materials if one has changed, because a term counts by its use in the whole course. Drafts too: they can be published automatically. */
export const readMaterials = job({
  name: "practice.readMaterials",
  title: "Make practice questions and flashcards",
  // One at a time, so that several changes in a row don't read the same material side by side.
  lane: { name: "practice", runningMax: 1 },
  inputSchema: z.object({ courseId: z.string() }),
  async run(run) {
    const { input, read, write, signal, services, progress } = run;
    const { courseId } = input;
    const { materials, decisions, organizational, state } = await read((db) => basisOf(db, courseId));
    const sources = await read((db) => sourcesIn(db, courseId));
    const texts = new Map<string, IndexedPassage[]>();
    for (const [at, { materialId }] of materials.entries()) {
      progress(at / materials.length, `${at} of ${materials.length} materials`);
      texts.set(
        materialId,
        await passagesOfSources(run, { courseId, kind: materialSubject.kind, sourceIds: [materialId] }),
      );
    }
    const excludedAmong = await read((db) => loadExclusionFinder(db, courseId));
    for (const materialId of sources.keys())
      while (!texts.has(materialId) && (await write(({ tx }) => dropSource(tx, courseId, materialId))));
    const passages = [...texts].flatMap(([materialId, own]) => (organizational.has(materialId) ? [] : own));
    // A recording can get captions, and a scan its text, without a new revision.
    const edition = editionOf(
      state,
      guideVersion,
      passages.reduce((sum, { markdown }) => sum + markdown.length, 0),
    );
    if (materials.every(({ materialId }) => sources.get(materialId)?.edition === edition)) return {};
    const extracts = await makeExtracts(decisions, { passages, embedder: services.embedder, signal });
    for (const id of excludedAmong(extracts))
      await write(({ tx }) =>
        storeRule(tx, { course_id: courseId, subject_id: id, kind: "extract", rule: "excluded" }),
      );
    const byMaterial = Map.groupBy(extracts, (extract) => extract.material_id);
    for (const { materialId, revision } of materials) {
      const words = (texts.get(materialId) ?? []).reduce(
        (sum, { text }) => sum + text.split(/\s+/).length,
        0,
      );
      const source = {
        course_id: courseId,
        material_id: materialId,
        revision,
        edition,
        reading_minutes: Math.ceil(words / wordsPerMinute),
      };
      if (!(await saveSource(run, source, byMaterial.get(materialId) ?? [], state))) break;
    }
    return {};
  },
});

async function basisOf(db: Kysely<PracticeTables>, courseId: string) {
  const materials = await listMaterialOutline(db, courseId);
  const decisions = await decisionsIn(db, courseId);
  const organizational = await organizationalMaterials(db, courseId);
  const state = editionOf(
    JSON.stringify([
      decisions,
      [...organizational].sort(),
      materials.map(({ materialId, revision }) => [materialId, revision]),
    ]),
  );
  return { materials, decisions, organizational, state };
}

/**
 * Writes the extracts that differ, and then the revision that makes them show. Returns false if the course has changed
 * since `state`. That change starts the job again.
 */
async function saveSource(
  { read, write }: Pick<JobRun<PracticeTables, never>, "read" | "write">,
  source: PracticeSourcesTable,
  extracts: readonly NewExtract[],
  state: string,
): Promise<boolean> {
  const { course_id, material_id } = source;
  const rows = await read((db) =>
    db
      .selectFrom("practice_extracts")
      .selectAll()
      .where((row) => row.and({ course_id, material_id }))
      .execute(),
  );
  const stored = new Map(rows.map((row) => [row.id, row]));
  const wanted = new Map(
    extracts.map((extract, position) => [extract.id, { ...extract, course_id, position }]),
  );
  const changed = [...new Set([...stored.keys(), ...wanted.keys()])].filter(
    (id) => !isSameJson(stored.get(id), wanted.get(id)),
  );
  const steps = changed.length === 0 ? [[]] : [...batchesOf(changed, rowsPerStep)];
  for (const ids of steps) {
    const isCurrent = await write(async ({ tx }) => {
      if ((await basisOf(tx, course_id)).state !== state) return false;
      const added = ids.flatMap((id) => wanted.get(id) ?? []);
      if (ids.length > 0)
        await tx
          .deleteFrom("practice_extracts")
          .where((row) => row.and({ course_id, material_id }))
          .where("id", "in", ids)
          .execute();
      if (added.length > 0) await tx.insertInto("practice_extracts").values(added).execute();
      await storeSource(tx, source, ids === steps.at(-1));
      return true;
    });
    if (!isCurrent) return false;
  }
  return true;
}

/**
 * Saves the row of a source material. Until `isComplete`, the row only makes sure that the material's extracts are deleted with
 * the course.
 */
async function storeSource(tx: Kysely<PracticeTables>, source: PracticeSourcesTable, isComplete: boolean) {
  const { revision, edition, reading_minutes } = source;
  await tx
    .insertInto("practice_sources")
    .values(isComplete ? source : { ...source, edition: "" })
    .onConflict((conflict) =>
      conflict
        .columns(["course_id", "material_id"])
        .doUpdateSet(isComplete ? { revision, edition, reading_minutes } : { edition: "" }),
    )
    .execute();
}

/** Makes the next job write a material's extracts again, even if nothing that it reads has changed. */
export const markUnread = (tx: Kysely<PracticeTables>, course_id: string, material_id: string) =>
  storeSource(tx, { course_id, material_id, revision: 0, reading_minutes: 0, edition: "" }, false);

/** Deletes some of what was made from one material. Returns whether there is more. */
async function dropSource(
  tx: Kysely<PracticeTables>,
  courseId: string,
  materialId: string,
): Promise<boolean> {
  const key = { course_id: courseId, material_id: materialId };
  const some = tx
    .selectFrom("practice_extracts")
    .select("id")
    .where((row) => row.and(key))
    .limit(rowsPerStep);
  const { numDeletedRows } = await tx
    .deleteFrom("practice_extracts")
    .where((row) => row.and(key))
    .where("id", "in", some)
    .executeTakeFirstOrThrow();
  if (numDeletedRows >= rowsPerStep) return true;
  await tx
    .deleteFrom("practice_sources")
    .where((row) => row.and(key))
    .execute();
  return false;
}

/** Starts the job, unless one is waiting for this course. */
export async function requestReading(
  { tx, enqueue }: { readonly tx: Database } & Pick<Step<never>, "enqueue">,
  courseId: string,
): Promise<void> {
  if (!(await updateWaitingJob(tx, readMaterials, { courseId })))
    await enqueue(readMaterials, { courseId }, { batchId: courseId });
}

/** Skills are derived once the materials have been read: after a change, a copy or an upgrade. */
export const onSkillsDerived: ClusterSubscriber = {
  where: "once",
  name: "practice.readMaterials",
  events: [skillsDerived],
  async take({ event, inStep }) {
    if (skillsDerived.matches(event)) await inStep((step) => requestReading(step, event.data.courseId));
  },
};
