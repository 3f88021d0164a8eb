/** The sections of materials that make up a skill, and the skill that a passage belongs to. */
import { foldText } from "#base/folding.ts";
import type { Database } from "#engines/store/port.ts";
import type { OutlinedMaterial } from "#slices/materials/api.ts";
import type { SkillOutline, SkillSection, SkillSource } from "../stored-values.ts";
import type { SkillsTable } from "../tables.ts";
import { currentSkillIds, materialEdition, type Skill, skillRows } from "./skills.ts";

type Located = Pick<SkillSource, "materialId" | "heading">;

export const outlineOfSkill = ({ outline }: Pick<SkillsTable, "outline">): SkillOutline =>
  outline ?? { sections: [], objectives: [] };

/** The origin of a skill that an instructor has split off at this section. */
export const splitOrigin = ({ materialId, name }: SkillSection): string =>
  `split:${materialId}:${foldText(name)}`;

/** The sections at which a skill can be split: all but the first of each material, and each name once. */
export function splitPoints(row: SkillsTable): SkillSection[] {
  const { sections } = outlineOfSkill(row);
  const origins = sections.map(splitOrigin);
  return sections.filter(
    (section, at) =>
      section.name !== "" &&
      sections[at - 1]?.materialId === section.materialId &&
      origins.indexOf(splitOrigin(section)) === at,
  );
}

const isWithin = (heading: string, above: string) => heading === above || heading.startsWith(`${above} › `);

/** Where some sections of one material start, with the fewest headings that cover them. */
export function spanOf(
  sections: readonly SkillSection[],
): Pick<SkillSource, "place" | "heading" | "moreHeadings"> {
  const covering: string[] = [];
  for (const { heading } of sections)
    if (!covering.some((above) => isWithin(heading, above))) covering.push(heading);
  const [heading = "", ...moreHeadings] = covering;
  return { place: sections[0]?.place ?? "", heading, moreHeadings };
}

/** The skill that a passage teaches: the one of its closest heading, or else the one of its whole material. */
export function skillOfPassage<One extends Pick<Skill, "sources">>(
  skills: readonly One[],
  passage: Located,
): One | undefined {
  let [found, longest]: [One | undefined, number] = [undefined, -1];
  for (const skill of skills)
    for (const { materialId, heading, moreHeadings = [] } of skill.sources)
      if (materialId === passage.materialId)
        for (const above of [heading, ...moreHeadings])
          if (above.length > longest && (above === "" || isWithin(passage.heading, above)))
            [found, longest] = [skill, above.length];
  return found;
}

/**
 * Returns a function that gives the id of the skill of a term or question: empty if there is none, and null if an
 * instructor has removed it. `skillId` is one that an instructor chose.
 */
export async function loadTopicFinder(database: Database, courseId: string) {
  const rows = await skillRows(database, courseId);
  const current = currentSkillIds(rows);
  const ids = new Set(rows.map(({ id }) => id));
  const byMaterial = Map.groupBy(
    rows
      .toSorted((one, other) => Number(current.has(other.id)) - Number(current.has(one.id)))
      .flatMap((row) => row.sources.map((source) => ({ id: row.id, sources: [source] }))),
    ({ sources }) => sources[0]?.materialId,
  );
  return (located: Located & { readonly skillId: string }): string | null => {
    const id = ids.has(located.skillId)
      ? located.skillId
      : skillOfPassage(byMaterial.get(located.materialId) ?? [], located)?.id;
    return id === undefined ? "" : (current.get(id) ?? null);
  };
}

/** The learning objectives of each skill, as far as these materials state them in their current text. */
export async function objectivesBySkill(
  database: Database,
  courseId: string,
  materials: readonly OutlinedMaterial[],
): Promise<Map<string, string[]>> {
  const rows = await skillRows(database, courseId);
  const current = currentSkillIds(rows);
  const editions = new Map(materials.map((material) => [material.materialId, materialEdition(material)]));
  const textsOf = (row: SkillsTable) =>
    outlineOfSkill(row).objectives.flatMap(({ text, materialId, edition }) =>
      editions.get(materialId) === edition ? text : [],
    );
  const parts = Map.groupBy(rows, ({ id }) => current.get(id) ?? "");
  return new Map([...parts].map(([skillId, own]) => [skillId, [...new Set(own.flatMap(textsOf))]]));
}
