/** Proposes the skills of a course from its modules, materials and headings. */
import { foldText } from "#base/folding.ts";
import { isTerm } from "#engines/prose/defined-terms.ts";
import { teachingPartsOf } from "#engines/prose/statements.ts";
import { shareIn, termsOf } from "#engines/prose/wording.ts";
import type { SkillSource } from "../map/skills.ts";
import { skillTitleLengthMax, sourcesMax } from "../schema.ts";

export interface Section {
  /** Its own heading, and the same with those above it. */
  readonly title: string;
  readonly heading: string;
  readonly place: string;
  /** Without objectives and exercises. */
  readonly text: string;
}

export interface ReadMaterial extends Pick<SkillSource, "materialId" | "draftEdition"> {
  readonly moduleId: string;
  readonly title: string;
  readonly sections: readonly Section[];
}

export interface ProposedSkill {
  /** The same for as long as its module, material or heading exists. */
  readonly origin: string;
  readonly moduleId: string;
  readonly title: string;
  readonly sources: readonly SkillSource[];
  readonly text: string;
}

/** Less than this teaches nothing that could be asked about. */
const charactersMin = 200;
/** More headings in a material are those of slides or a glossary, and the whole material is one skill. */
const sectionsMax = 8;
const skillsPerModuleMax = 12;
/** Enough of a section to tell what it's about. */
const sectionCharactersMax = 6_000;

/** Groups a material's passages by their highest heading below the title. */
export function sectionsOf(
  passages: readonly { readonly heading: string; readonly place: string; readonly markdown: string }[],
): Section[] {
  const paths = passages.filter(({ heading }) => heading !== "").map(({ heading }) => heading.split(" › "));
  const depth = new Set(paths.map((path) => path[0])).size === 1 ? 1 : 0;
  const groups = Map.groupBy(passages, ({ heading }) => heading.split(" › ", depth + 1).join(" › "));
  return [...groups].map(([heading, group]) => {
    let text = "";
    for (const passage of group)
      if (text.length < sectionCharactersMax)
        for (const part of teachingPartsOf(passage)) text += `${part.text} `;
    return { title: heading.split(" › ")[depth] ?? "", heading, place: group[0]?.place ?? "", text };
  });
}

/** In the order of `modules`, which are titles by id. Each module gets the finest skills that are still few enough. */
export function proposeSkills(
  modules: ReadonlyMap<string, string>,
  materials: readonly ReadMaterial[],
): ProposedSkill[] {
  const isTopic = topicTest(materials);
  const byModule = Map.groupBy(materials, ({ moduleId }) => moduleId);
  return [...modules].flatMap(([moduleId, title]) => {
    const own = byModule.get(moduleId) ?? [];
    const texts = own.filter((material) => wholeText(material).length >= charactersMin);
    const byHeading = merged(texts.flatMap((material) => skillsOfHeadings(material, isTopic)));
    // The general contents may be the whole course.
    if (moduleId === "")
      return byHeading.length <= 3 * skillsPerModuleMax ? byHeading : texts.map(skillOfMaterial);
    const fitting = [byHeading, merged(texts.map(skillOfMaterial))].find(
      ({ length }) => length > 0 && length <= skillsPerModuleMax,
    );
    const sources = own
      .slice(0, sourcesMax)
      .map(({ materialId }) => ({ materialId, place: "", heading: "" }));
    const text = own.map((material) => `${material.title} ${wholeText(material)}`).join(" ");
    return fitting ?? [{ origin: `module:${moduleId}`, moduleId, title: shortened(title), sources, text }];
  });
}

/** Headings such as "Summary" come back in material after material, and don't name what their text is about. */
function topicTest(materials: readonly ReadMaterial[]): (section: Section) => boolean {
  const uses = Map.groupBy(
    materials.flatMap(({ moduleId, sections }) => sections.map((section) => ({ ...section, moduleId }))),
    ({ title }) => foldText(title),
  );
  return ({ title, text }) => {
    if (title === "" || text.length < charactersMin) return false;
    const same = uses.get(foldText(title)) ?? [];
    if (same.length === 1) return true;
    const terms = termsOf(title);
    // Slides and notes of one module can share a topic.
    return same.every(
      (each) =>
        each.moduleId !== "" &&
        each.moduleId === same[0]?.moduleId &&
        shareIn(terms, termsOf(each.text)) >= 0.5,
    );
  };
}

function skillsOfHeadings(material: ReadMaterial, isTopic: (section: Section) => boolean): ProposedSkill[] {
  const topics = material.sections.filter(isTopic);
  if (topics.length < 2 || topics.length > sectionsMax) return [skillOfMaterial(material)];
  return topics.map(({ title, heading, place, text }) => ({
    origin: `heading:${material.materialId}:${foldText(shortened(title))}`,
    moduleId: material.moduleId,
    title: shortened(namesTopic(title, text) ? title : `${title} (${material.title})`),
    sources: [sourceIn(material, { heading, place })],
    text,
  }));
}

/** A heading such as "Do it yourself" is no term and shares no word with its text. It means nothing on its own. */
function namesTopic(title: string, text: string): boolean {
  return isTerm(title.replace(/^the /i, "")) || shareIn(termsOf(title), termsOf(text)) > 0;
}

function skillOfMaterial(material: ReadMaterial): ProposedSkill {
  return {
    origin: `material:${material.materialId}`,
    moduleId: material.moduleId,
    title: shortened(material.title),
    sources: [sourceIn(material, { heading: "", place: "" })],
    text: wholeText(material),
  };
}

function sourceIn({ materialId, draftEdition }: ReadMaterial, where: Pick<Section, "heading" | "place">) {
  return { materialId, ...where, ...(draftEdition === undefined ? {} : { draftEdition }) };
}

/** Skills with the same title become one. */
function merged(skills: readonly ProposedSkill[]): ProposedSkill[] {
  return [...Map.groupBy(skills, ({ title }) => foldText(title)).values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({
      ...first,
      sources: same.flatMap(({ sources }) => sources).slice(0, sourcesMax),
      text: same.map(({ text }) => text).join(" "),
    })),
  );
}

/** All that a material teaches. */
export const wholeText = ({ sections }: ReadMaterial): string => sections.map(({ text }) => text).join(" ");

const shortened = (title: string) => title.slice(0, skillTitleLengthMax).toWellFormed().trim();
