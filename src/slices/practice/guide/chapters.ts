/** The study guide has a page for each module. Students and instructors get the same topics in the same order. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { placeAddress } from "#shared/place-address.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { materialSubject, type OutlinedMaterial } from "#slices/materials/api.ts";
import { moduleTitles, objectivesBySkill, type Skill } from "#slices/skills/api.ts";
import { type Extract, type OpenExtract, openExtracts } from "../extracts/extracts.ts";
import { TermStatus } from "../schema.ts";
import type { PracticeTables } from "../tables.ts";

export const GuideInput = z.strictObject({
  courseId: courseIdField,
  moduleId: z.string().max(64).optional().meta({ description: "Default: the first of `modules`." }),
});

export const chapterFields = {
  modules: z
    .array(z.object({ moduleId: z.string(), title: z.string() }).meta({ id: "GuideModule" }))
    .meta({ description: "Those with topics or terms. The general contents have an empty id and title." }),
  moduleId: z.string().meta({ description: "The one that the topics are from." }),
};

export const topicFields = {
  skillId: z
    .string()
    .meta({ description: "Empty for the terms that belong to no topic, and so is the title." }),
  title: z.string(),
  path: pathField.nullable(),
  objectives: z.array(z.string()).meta({ description: "Markdown." }),
};

export const termFields = {
  termId: z.string(),
  term: z.string(),
  definition: z.string().meta({ description: "Markdown." }),
  path: pathField,
  status: TermStatus,
};

/** A card as `termFields`. */
export const shownTerm = ({ id, prompt, content, passage, status }: OpenExtract) => ({
  termId: id,
  term: prompt,
  definition: content,
  path: passage.path,
  status,
});

/** What the reader may see. */
interface Visible {
  readonly skills: readonly Skill[];
  readonly cards: readonly Extract[];
  readonly materials: readonly OutlinedMaterial[];
}

/** The topics of one module, each with its cards. */
export async function loadChapter(
  db: Kysely<PracticeTables>,
  { courseId, moduleId: wanted }: z.output<typeof GuideInput>,
  { skills, cards, materials }: Visible,
) {
  const moduleIds = new Map([
    ...skills.map(({ skillId, moduleId }) => [skillId, moduleId] as const),
    ...materials.map(({ materialId, moduleId }) => [materialId, moduleId] as const),
  ]);
  const byModule = Map.groupBy(
    cards,
    ({ skillId, materialId }) => moduleIds.get(skillId) ?? moduleIds.get(materialId),
  );
  const modules = [...(await moduleTitles(db, courseId, { drafts: true }))]
    .filter(([id]) => byModule.has(id) || skills.some((skill) => skill.moduleId === id))
    .map(([moduleId, title]) => ({ moduleId, title }));
  const { moduleId = "" } = modules.find((module) => module.moduleId === wanted) ?? modules[0] ?? {};
  const opened = await openExtracts(db, courseId, byModule.get(moduleId) ?? []);
  const byTopic = Map.groupBy(opened, ({ skillId }) => (moduleIds.has(skillId) ? skillId : ""));
  const objectives = await objectivesBySkill(db, courseId, materials);
  const topics = skills
    .filter((skill) => skill.moduleId === moduleId)
    .map(({ skillId, title, sources: [source] }) => ({
      skillId,
      title,
      path:
        source === undefined
          ? null
          : placeAddress(materialSubject.path({ courseId, id: source.materialId }), source.place),
      objectives: objectives.get(skillId) ?? [],
      cards: byTopic.get(skillId) ?? [],
    }));
  const loose = byTopic.get("");
  if (loose !== undefined) topics.push({ skillId: "", title: "", path: null, objectives: [], cards: loose });
  return { modules, moduleId, topics };
}
