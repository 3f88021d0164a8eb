/** Reads the skills of a course, and decides which of them a student may see. */

import type { Time } from "#base/time.ts";
import type { OwnReading } from "#contributions/reading.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import { outlineOf } from "#slices/courses/api.ts";
import { listMaterialOutline, type OutlinedMaterial, readingOfStudent } from "#slices/materials/api.ts";
import type { SkillSource } from "../stored-values.ts";
import type { SkillsTable, SkillsTables } from "../tables.ts";

export interface Skill {
  readonly skillId: string;
  readonly title: string;
  /** Empty for the general contents, and so is its title. */
  readonly moduleId: string;
  readonly moduleTitle: string;
  /** Only skills of the same list. They never form a cycle. */
  readonly prerequisiteIds: readonly string[];
  readonly sources: readonly SkillSource[];
}

export interface StudentQuestion {
  readonly courseId: string;
  readonly studentId: string;
  readonly now: Time;
  readonly slices: Contributors;
  /**
   * Whether staff see the answer, also by viewing the course as the student. A skill that anonymous work has unlocked
   * would tell them who submitted.
   */
  readonly isForGraders: boolean;
}

/** Changes with a material's title and its text. */
export const materialEdition = ({ title, revision }: OutlinedMaterial): string => editionOf(title, revision);

/** All rows of a course, including removed skills. */
export const skillRows = oncePerSnapshot(async (database, courseId: string): Promise<SkillsTable[]> => {
  return tablesOf<SkillsTables>(database)
    .selectFrom("skills")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("position")
    .orderBy("id")
    .execute();
});

/** The titles of a course's modules by id, in order. The general contents come first. */
export async function moduleTitles(
  database: Database,
  courseId: string,
  options: { readonly drafts: boolean },
): Promise<Map<string, string>> {
  const { modules, headings } = await outlineOf(database, courseId, options);
  const all = [...modules, ...headings.flatMap((heading) => heading.modules)];
  return new Map([["", ""], ...all.map(({ moduleId, title }): [string, string] => [moduleId, title])]);
}

/** All skills in the order of the outline, with those of drafts. Only for people who teach the course. */
export async function courseSkills(database: Database, courseId: string): Promise<Skill[]> {
  const modules = await moduleTitles(database, courseId, { drafts: true });
  return inOutlineOrder(await skillRows(database, courseId), modules);
}

/**
 * The skills that this student may see, in the order of the outline: those of shown modules, with at least one material
 * that the student can open, or with no materials at all. Everything that shows a skill to a student starts here.
 */
export async function skillsOfStudent(
  database: Database,
  question: StudentQuestion,
  loadedReading?: readonly OwnReading[],
): Promise<Skill[]> {
  const rows = await skillRows(database, question.courseId);
  if (rows.length === 0) return [];
  const reading = loadedReading ?? (await readingOfStudent(database, question));
  const open = new Set(reading.filter(({ locks }) => locks.length === 0).map(({ id }) => id));
  const hasDrafts = rows.some((row) => row.sources.some((source) => source.draftEdition !== undefined));
  const materials = hasDrafts ? await listMaterialOutline(database, question.courseId) : [];
  const editions = new Map(materials.map((material) => [material.materialId, materialEdition(material)]));
  // Skills are derived a moment later, and a heading that was deleted just before publishing must not show.
  const isOpen = ({ materialId, draftEdition }: SkillSource) =>
    open.has(materialId) && (draftEdition === undefined || draftEdition === editions.get(materialId));
  const seen = rows.filter((row) => row.merged_into || row.sources.length === 0 || row.sources.some(isOpen));
  const modules = await moduleTitles(database, question.courseId, { drafts: false });
  return inOutlineOrder(seen, modules).map((skill) => ({ ...skill, sources: skill.sources.filter(isOpen) }));
}

function inOutlineOrder(rows: readonly SkillsTable[], modules: ReadonlyMap<string, string>): Skill[] {
  const kept = rows.filter((row) => row.removed_at === null && modules.has(row.module_id));
  const ids = new Set(kept.map(({ id }) => id));
  const current = currentSkillIds(rows);
  const parts = Map.groupBy(rows, ({ id }) => current.get(id));
  const byModule = Map.groupBy(kept, (row) => row.module_id);
  return [...modules].flatMap(([moduleId, moduleTitle]) =>
    (byModule.get(moduleId) ?? []).map((row) => ({
      skillId: row.id,
      title: row.title,
      moduleId,
      moduleTitle,
      prerequisiteIds: row.prerequisites.filter((id) => ids.has(id)),
      sources: (parts.get(row.id) ?? []).flatMap((row) => row.sources),
    })),
  );
}

/** The id of the skill that each row counts toward: its own, or the one that it was merged into. None if it's removed. */
export function currentSkillIds(rows: readonly SkillsTable[]): Map<string, string> {
  const byId = new Map(rows.map((row) => [row.id, row]));
  const current = new Map<string, string>();
  for (const row of rows) {
    let last: SkillsTable | undefined = row;
    // Only a skill that isn't merged can take over another, so this ends.
    while (last?.merged_into) last = byId.get(last.merged_into);
    if (last?.removed_at === null) current.set(row.id, last.id);
  }
  return current;
}

/** The skills that each material teaches, by the material's id. */
export function skillsByMaterial(skills: readonly Skill[]): Map<string, string[]> {
  const byMaterial = new Map<string, string[]>();
  for (const { skillId, sources } of skills)
    for (const materialId of new Set(sources.map((source) => source.materialId)))
      byMaterial.set(materialId, [...(byMaterial.get(materialId) ?? []), skillId]);
  return byMaterial;
}
