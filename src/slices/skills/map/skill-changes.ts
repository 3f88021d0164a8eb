/** Checks what an instructor sets on a skill, and turns it into columns. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { skillsMax } from "../schema.ts";
import type { SkillSource } from "../stored-values.ts";
import type { SkillsTable, SkillsTables } from "../tables.ts";
import { cycleThrough } from "./prerequisites.ts";
import { currentSkillIds, skillRows } from "./skills.ts";

interface SkillChanges {
  readonly title: string;
  readonly prerequisiteIds: readonly string[];
  readonly materialIds: readonly string[];
}

/** A field only counts as edited if it differs, so that saving a form doesn't stop the others from following the course. */
export async function changedColumns(
  tx: Kysely<SkillsTables>,
  row: SkillsTable,
  { title, prerequisiteIds, materialIds }: SkillChanges,
): Promise<Pick<SkillsTable, "title" | "prerequisites" | "sources" | "edited">> {
  const edited = new Set(row.edited);
  let { prerequisites, sources } = row;
  if (title !== row.title) edited.add("title");
  if (differ(prerequisiteIds, row.prerequisites)) {
    await requirePrerequisites(tx, row, prerequisiteIds);
    prerequisites = [...new Set(prerequisiteIds)];
    edited.add("prerequisites");
  }
  const rows = await skillRows(tx, row.course_id);
  const current = currentSkillIds(rows);
  const shown = rows.filter(({ id }) => current.get(id) === row.id).flatMap((row) => row.sources);
  if (
    differ(
      materialIds,
      shown.map(({ materialId }) => materialId),
    )
  ) {
    sources = await sourcesFor(tx, row, materialIds);
    edited.add("sources");
  }
  return { title, prerequisites, sources, edited: [...edited] };
}

/** Refuses with `too_many_skills` if the course has no room for another. */
export async function requireRoom(tx: Kysely<SkillsTables>, courseId: string): Promise<void> {
  if ((await skillRows(tx, courseId)).length >= skillsMax)
    throw new Refusal(
      "too_many_skills",
      `A course can have at most ${skillsMax} skills. Restore or rename one instead.`,
    );
}

const differ = (one: readonly string[], other: readonly string[]) =>
  new Set(one).symmetricDifference(new Set(other)).size > 0;

async function requirePrerequisites(tx: Kysely<SkillsTables>, skill: SkillsTable, ids: readonly string[]) {
  // Removed skills count too, because they can be restored.
  const rows = await skillRows(tx, skill.course_id);
  const graph = new Map(rows.map((row) => [row.id, row.prerequisites]));
  const titles = new Map(rows.map(({ id, title }) => [id, `"${title}"`]));
  for (const id of ids) {
    if (!rows.some((row) => row.id === id && row.removed_at === null))
      throw invalidField("prerequisiteIds", "One of these skills isn't in the course.");
    if (id === skill.id) throw invalidField("prerequisiteIds", "A skill can't build on itself.");
    const cycle = cycleThrough(graph, skill.id, id)?.map((each) => titles.get(each));
    if (cycle !== undefined)
      throw invalidField(
        "prerequisiteIds",
        `That would be a cycle: ${cycle[0]} already builds on ${cycle.slice(1).join(", which builds on ")}. Remove one of these prerequisites first.`,
      );
  }
}

/** A material that the skill has already keeps its section. */
async function sourcesFor(
  tx: Kysely<SkillsTables>,
  row: SkillsTable,
  ids: readonly string[],
): Promise<SkillSource[]> {
  const known = new Set((await listMaterialOutline(tx, row.course_id)).map(({ materialId }) => materialId));
  if (ids.some((id) => !known.has(id)))
    throw invalidField("materialIds", "One of these materials isn't in the course.");
  return [...new Set(ids)].map((materialId) => {
    const {
      place = "",
      heading = "",
      moreHeadings = [],
    } = row.sources.find((source) => source.materialId === materialId) ?? {};
    return { materialId, place, heading, moreHeadings };
  });
}
