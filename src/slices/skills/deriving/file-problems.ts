/** Files a problem under the topic of the slide that teaches it, within the module of its sheet. */
import type { ProblemLookup } from "#contributions/evidence.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { allowedSources, rankPassages } from "#slices/search/api.ts";
import { skillOfPassage } from "../map/sections.ts";
import type { SkillsTables } from "../tables.ts";
import type { DescribedSkill } from "./similarity.ts";

/** How many search results to look at. The first few can be from the sheet itself, or from a slide that belongs to no topic. */
const passagesMax = 8;

/** If the search finds nothing, it's the first skill of the module, or null without a module. */
export async function skillOfProblem(
  { read, now, services }: Pick<JobRun<SkillsTables, never>, "read" | "now" | "services">,
  skills: readonly DescribedSkill[],
  { moduleId, question, sheetHashes }: ProblemLookup,
): Promise<string | null> {
  const ofModule = skills.filter((skill) => moduleId !== "" && skill.moduleId === moduleId);
  const candidates = ofModule.length > 0 ? ofModule : skills;
  const { textIndex, embedder, slices } = services;
  const search = { read, now, textIndex, embedder, slices, actor: { kind: "system", name: "job" } } as const;
  const materials = candidates.flatMap(({ sources }) =>
    sources.map(({ materialId }) => ({ kind: materialSubject.kind, sourceId: materialId })),
  );
  const sources = await allowedSources(search, materials);
  const { passages } = await rankPassages(search, { question, sources, limit: passagesMax });
  const [taught] = passages
    .filter(({ version }) => !sheetHashes.includes(version))
    .flatMap(({ sourceId, heading }) => skillOfPassage(candidates, { materialId: sourceId, heading }) ?? []);
  return (taught ?? ofModule[0])?.skillId ?? null;
}
