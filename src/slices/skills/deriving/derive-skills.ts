/** Reads a course's materials and questions, and updates its skills, prerequisites and matches. */

import { z } from "zod";
import { isOrganizational } from "#engines/guide/organizational.ts";
import { guideVersion } from "#engines/guide/topics.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import { isLiveCourse } from "#slices/courses/api.ts";
import { listMaterialOutline, openToAllStudents } from "#slices/materials/api.ts";
import { passagesOfSources, StillReading } from "#slices/search/api.ts";
import { skillsDerived } from "../events.ts";
import { organizationalMaterials, saveGuessedRoles } from "../map/material-roles.ts";
import { courseSkills, currentSkillIds, materialEdition, moduleTitles, skillRows } from "../map/skills.ts";
import { job, type SkillsTables } from "../tables.ts";
import { requestUpdate, skillsLane } from "../updates/requests.ts";
import { matchTasks } from "./match-tasks.ts";
import { type ProposedSkill, proposeSkills, type ReadMaterial, taughtText } from "./propose-skills.ts";
import { saveLikelyPrerequisites, saveProposedSkills } from "./save-skills.ts";
import { compareByWords, type DescribedSkill, likelyPrerequisites } from "./similarity.ts";

/** `position` is the end of the event log when the job was started. The search index must have come this far. */
const Input = z.object({ courseId: z.string(), position: z.int() });
type Run = JobRun<SkillsTables, z.output<typeof Input>>;

/** How long to wait for this node's index, such as for a scanned book, or after an upgrade. */
const indexWaitMs = 20_000;

export const deriveSkills = job({
  name: "skills.deriveSkills",
  title: "Update the skills of a course",
  lane: skillsLane,
  inputSchema: Input,
  async run(run) {
    const { courseId } = run.input;
    if (!(await run.read((db) => isLiveCourse(db, courseId)))) return { skills: 0 };
    const all = await readMaterials(run);
    if (all === null) {
      await run.write(({ tx, now }) =>
        requestUpdate(tx, { courseId, kind: "skills", dueAt: now + indexWaitMs }),
      );
      return { skills: 0 };
    }
    const guessed = all.flatMap(({ materialId, title, passages }) =>
      isOrganizational(title, passages) ? materialId : [],
    );
    const organizational = await run.write(async ({ tx }) => {
      if (await isLiveCourse(tx, courseId)) await saveGuessedRoles(tx, courseId, guessed);
      return organizationalMaterials(tx, courseId);
    });
    // Organizational materials lose their passages but stay in the list, so that the skill of a module with no other materials is
    // still hidden when they are.
    const materials = all.map((material) =>
      organizational.has(material.materialId) ? { ...material, passages: [] } : material,
    );
    const proposed = await proposeSkills(
      await run.read((db) => moduleTitles(db, courseId, { drafts: true })),
      materials,
      new Set((await run.read((db) => skillRows(db, courseId))).map(({ origin }) => origin)),
    );
    const haveSkillsChanged = await run.write(
      async (step) => (await isLiveCourse(step.tx, courseId)) && saveProposedSkills(step, courseId, proposed),
    );
    const skills = await describeSkills(run, proposed, materials);
    const byWords = await compareByWords(skills);
    const prerequisites = await likelyPrerequisites(skills, byWords);
    await run.write((step) => saveLikelyPrerequisites(step, courseId, prerequisites));
    run.progress(0.5, "Matching questions to skills");
    const haveMatchesChanged = await matchTasks(run, skills, byWords);
    await run.write(async ({ tx, now, emit }) => {
      if (!(await isLiveCourse(tx, courseId))) return;
      const { numInsertedOrUpdatedRows: isFirst } = await tx
        .insertInto("skill_courses")
        .values({ course_id: courseId, counts: {}, guide_version: 0 })
        .onConflict((conflict) => conflict.doNothing())
        .executeTakeFirst();
      await tx
        .updateTable("skill_courses")
        .set({ guide_version: guideVersion })
        .where("course_id", "=", courseId)
        .execute();
      // An earlier attempt may have made the changes.
      if (isFirst || haveSkillsChanged || haveMatchesChanged || run.attempt > 1)
        await requestUpdate(tx, { courseId, kind: "class", dueAt: now });
      emit(skillsDerived, { courseId });
    });
    return { skills: skills.length };
  },
});

/** Null while the index doesn't have all of them yet. */
async function readMaterials(run: Run): Promise<ReadMaterial[] | null> {
  const { input, now } = run;
  const { courseId, position } = input;
  if (run.services.textIndex.knownPosition < position) return null;
  const { outline, open } = await run.read(async (db) => {
    const listed = await listMaterialOutline(db, courseId);
    const materialIds = listed.map(({ materialId }) => materialId);
    return { outline: listed, open: await openToAllStudents(db, courseId, { materialIds, now }) };
  });
  const materials: ReadMaterial[] = [];
  try {
    for (const material of outline) {
      run.progress(materials.length / outline.length / 2, "Reading the materials");
      const { materialId, moduleId, title } = material;
      const passages = await passagesOfSources(run, { courseId, kind: "material", sourceIds: [materialId] });
      materials.push({
        materialId,
        moduleId,
        title,
        passages,
        edition: materialEdition(material),
        isDraft: !open.has(materialId),
      });
    }
  } catch (error) {
    if (error instanceof StillReading) return null;
    throw error;
  }
  return materials;
}

/** The stored skills with their texts. One that wasn't derived has the text of its materials. */
async function describeSkills(
  { read, input }: Run,
  proposed: readonly ProposedSkill[],
  materials: readonly ReadMaterial[],
): Promise<DescribedSkill[]> {
  const { skills, rows } = await read(async (db) => ({
    skills: await courseSkills(db, input.courseId),
    rows: await skillRows(db, input.courseId),
  }));
  const byOrigin = new Map(proposed.map(({ origin, text }) => [origin, text]));
  const current = currentSkillIds(rows);
  const parts = Map.groupBy(rows, ({ id }) => current.get(id));
  return skills.map(({ skillId, moduleId, moduleTitle, title, sources }) => {
    const own = materials.filter(({ materialId }) =>
      sources.some((source) => source.materialId === materialId),
    );
    const text =
      (parts.get(skillId) ?? []).flatMap(({ origin }) => byOrigin.get(origin) ?? []).join(" ") ||
      taughtText(own.flatMap(({ passages }) => passages));
    // Questions are often filed under the name of their module.
    return { skillId, moduleId, title, sources, text: `${moduleTitle}. ${text}` };
  });
}
