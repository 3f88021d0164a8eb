/** Keeps the extracts of a course in step with its materials. */
import type { Kysely } from "kysely";
import { z } from "zod";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { listMaterialOutline, materialSubject } from "#slices/materials/api.ts";
import { passagesOfSources } from "#slices/search/api.ts";
import { skillsDerived } from "#slices/skills/api.ts";
import { job, type PracticeTables } from "../tables.ts";
import { sourcesIn } from "./extracts.ts";
import { makeCards, makeQuestions } from "./make-extracts.ts";

/** Of each kind. Every round reads the list, so the materials of a large course share a total. */
const extractsMax = { material: 60, course: 1_500 };
const wordsPerMinute = 180;

/** Reads the materials that are new or have changed. Drafts too, because they can be published automatically. */
export const readMaterials = job({
  name: "practice.readMaterials",
  title: "Make practice questions and flashcards",
  // One at a time, so that several changes in a row don't read the same material side by side.
  lane: { name: "practice", runningMax: 1 },
  inputSchema: z.object({ courseId: z.string() }),
  async run(run) {
    const { input, read, write, signal, services, progress } = run;
    const { courseId } = input;
    const materials = await read((db) => listMaterialOutline(db, courseId));
    const sources = await read((db) => sourcesIn(db, courseId));
    const kept = new Set(materials.map(({ materialId }) => materialId));
    for (const materialId of sources.keys())
      if (!kept.has(materialId)) await write(({ tx }) => dropSource(tx, courseId, materialId));
    const countMax = Math.min(extractsMax.material, Math.ceil(extractsMax.course / materials.length));
    for (const [at, { materialId, revision }] of materials.entries()) {
      if (sources.get(materialId)?.revision === revision) continue;
      progress(at / materials.length, `${at} of ${materials.length} materials`);
      const passages = await passagesOfSources(run, {
        courseId,
        kind: materialSubject.kind,
        sourceIds: [materialId],
      });
      // A recording can still get captions without a new revision.
      if (passages.length === 0) continue;
      const extracts = [
        ...(await makeCards(passages, countMax)),
        ...(await makeQuestions(passages, countMax, { embedder: services.embedder, signal })),
      ];
      const words = passages.reduce((sum, { text }) => sum + text.split(/\s+/).length, 0);
      const key = { course_id: courseId, material_id: materialId };
      await write(async ({ tx }) => {
        // The material can have changed since then, or have been deleted with its course.
        const current = (await listMaterialOutline(tx, courseId)).find(
          (each) => each.materialId === materialId,
        );
        if (current?.revision !== revision) return;
        await dropSource(tx, courseId, materialId);
        const source = { ...key, revision, reading_minutes: Math.ceil(words / wordsPerMinute) };
        await tx.insertInto("practice_sources").values(source).execute();
        const rows = extracts.map((extract, position) => ({ ...key, ...extract, position }));
        if (rows.length > 0) await tx.insertInto("practice_extracts").values(rows).execute();
      });
    }
    return {};
  },
});

/** Deletes what was made from one material. */
export async function dropSource(
  tx: Kysely<PracticeTables>,
  courseId: string,
  materialId: string,
): Promise<void> {
  for (const table of ["practice_extracts", "practice_sources"] as const)
    await tx
      .deleteFrom(table)
      .where("course_id", "=", courseId)
      .where("material_id", "=", materialId)
      .execute();
}

/** Skills are derived once the materials have been read: after a change, a copy or an upgrade. */
export const onSkillsDerived: ClusterSubscriber = {
  where: "once",
  name: "practice.readMaterials",
  events: [skillsDerived],
  async take({ event, enqueue }) {
    if (skillsDerived.matches(event)) await enqueue(readMaterials, { courseId: event.data.courseId });
  },
};
