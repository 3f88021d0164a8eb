/** Proposes the skills of a course: the topics of its study guide, module by module. */
import { foldText } from "#base/folding.ts";
import { type Topic, topicsOf } from "#engines/guide/topics.ts";
import { type Prose, teachingPartsOf } from "#engines/text-analysis/statements.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { spanOf, splitOrigin } from "../map/sections.ts";
import { skillTitleLengthMax, sourcesMax } from "../schema.ts";
import type { SkillOutline, SkillSection, SkillSource } from "../stored-values.ts";

export interface ReadMaterial {
  readonly materialId: string;
  readonly moduleId: string;
  readonly title: string;
  /** Its `materialEdition`. */
  readonly edition: string;
  /** Whether some students can't open it. */
  readonly isDraft: boolean;
  readonly passages: readonly IndexedPassage[];
}

export interface ProposedSkill {
  /** The same for as long as its module or heading exists. */
  readonly origin: string;
  readonly moduleId: string;
  readonly title: string;
  readonly sources: readonly SkillSource[];
  readonly outline: SkillOutline;
  readonly text: string;
}

/** Enough of a topic to tell what it's about. */
const topicCharactersMax = 12_000;
/** The most sections that a skill's row lists. Rows must stay small, because every page about skills reads them. */
const sectionsMax = 60;

/**
 * In the order of `modules`, which are titles by id. A module without topics, such as one of videos, is a skill itself,
 * and a topic without a name gets that of its module.
 * `origins` are those of the stored skills, which say where instructors have split a topic.
 */
export async function proposeSkills(
  modules: ReadonlyMap<string, string>,
  materials: readonly ReadMaterial[],
  origins: ReadonlySet<string>,
): Promise<ProposedSkill[]> {
  const topics = Map.groupBy(
    await topicsOf(materials.flatMap(({ passages }) => passages)),
    ({ sourceId }) => sourceId,
  );
  const editions = new Map(materials.map(({ materialId, edition }) => [materialId, edition]));
  const byModule = Map.groupBy(materials, ({ moduleId }) => moduleId);
  return [...modules].flatMap(([moduleId, title]) => {
    const own = byModule.get(moduleId) ?? [];
    const skills = own.flatMap((material) =>
      (topics.get(material.materialId) ?? []).flatMap((topic) =>
        skillsOfTopic(topic.isUnnamed && title !== "" ? { ...topic, name: title } : topic, material, {
          origins,
          editions,
        }),
      ),
    );
    if (skills.length > 0 || moduleId === "") return merged(skills, origins);
    return {
      origin: `module:${moduleId}`,
      moduleId,
      title: shortened(title),
      sources: own.slice(0, sourcesMax).map(({ materialId }) => ({ materialId, place: "", heading: "" })),
      outline: { sections: [], objectives: [] },
      text: own.map((material) => `${material.title} ${taughtText(material.passages)}`).join(" "),
    };
  });
}

/** The skills of a topic: one, unless an instructor has split the topic. */
function skillsOfTopic(
  topic: Topic,
  { materialId, moduleId, edition, isDraft }: ReadMaterial,
  {
    origins,
    editions,
  }: { readonly origins: ReadonlySet<string>; readonly editions: ReadonlyMap<string, string> },
): ProposedSkill[] {
  const newPart = (origin: string, title: string) => ({
    origin,
    title,
    sections: [] as SkillSection[],
    passages: [] as Prose[],
  });
  const parts = [newPart(`heading:${materialId}:${foldText(shortened(topic.name))}`, shortened(topic.name))];
  for (const [at, { name, heading, place, passages }] of topic.sections.entries()) {
    const section = { materialId, name: shortened(name), heading, place };
    const origin = splitOrigin(section);
    if (at > 0 && origins.has(origin) && parts.every((part) => part.origin !== origin))
      parts.push(newPart(origin, section.name));
    parts.at(-1)?.sections.push(section);
    parts.at(-1)?.passages.push(...passages);
  }
  const objectives = topic.objectives.map(({ text, sourceId }) => ({
    text,
    materialId: sourceId,
    edition: editions.get(sourceId) ?? "",
  }));
  return parts.map(({ origin, title, sections, passages }, at) => ({
    origin,
    moduleId,
    title,
    sources: [{ materialId, ...spanOfSome(sections), ...(isDraft && { draftEdition: edition }) }],
    outline: { sections: sections.slice(0, sectionsMax), objectives: at === 0 ? objectives : [] },
    text: taughtText(passages),
  }));
}

/**
 * Like `spanOf`, with a limit. A skill with too many sections to list also gets every passage that no other skill of its material
 * has.
 */
function spanOfSome(sections: readonly SkillSection[]) {
  const { moreHeadings = [], ...start } = spanOf(sections.slice(0, sectionsMax));
  return { ...start, moreHeadings: sections.length > sectionsMax ? [...moreHeadings, ""] : moreHeadings };
}

/** Skills with the same title become one, such as those of slides and notes, or of two editions of a chapter. */
function merged(skills: readonly ProposedSkill[], origins: ReadonlySet<string>): ProposedSkill[] {
  const keyOf = ({ origin, title }: ProposedSkill) =>
    origin.startsWith("split:") ? origin : foldText(title);
  return [...Map.groupBy(skills, keyOf).values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({
      ...first,
      // The order of the files must not decide which skill it is.
      origin: same.find(({ origin }) => origins.has(origin))?.origin ?? first.origin,
      sources: same.flatMap(({ sources }) => sources).slice(0, sourcesMax),
      outline: {
        sections: same.flatMap(({ outline }) => outline.sections).slice(0, sectionsMax),
        objectives: same.slice(0, sourcesMax).flatMap(({ outline }) => outline.objectives),
      },
      text: same.map(({ text }) => text).join(" "),
    })),
  );
}

/** The beginning of what some passages teach, without objectives and exercises. */
export function taughtText(passages: readonly Prose[]): string {
  let text = "";
  for (const passage of passages)
    if (text.length < topicCharactersMax)
      for (const part of teachingPartsOf(passage)) text += `${part.text} `;
  return text;
}

const shortened = (title: string) => title.slice(0, skillTitleLengthMax).toWellFormed().trim();
