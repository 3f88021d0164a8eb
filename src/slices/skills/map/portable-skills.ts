/** How skills travel in Lyceum's own export. Mastery never does. */
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { prerequisitesMax, skillsMax } from "../schema.ts";
import { type SkillsTable, type SkillsTables, skillsTables } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";
import { cycleThrough } from "./prerequisites.ts";
import { skillRows } from "./skills.ts";

/** The two kinds of links between skills: prerequisites and merges. Code follows each to its end, so neither may form a cycle. */
const links = [
  (row: SkillsTable) => row.prerequisites,
  (row: SkillsTable) => (row.merged_into ? [row.merged_into] : []),
];

export const portableSkills: PortablePart<SkillsTables, SkillsTable, SkillsTable> = {
  name: "skill",
  schema: rowSchema(skillsTables.skills, { prerequisites: z.array(z.string()).max(prerequisitesMax) }),
  // Removed skills count too. They travel so that they aren't derived again.
  max: 5 * skillsMax,
  titleOf: (row) => row.title,
  path: ({ courseId }) => `/courses/${courseId}/guide`,
  async adapt({ tx, courseId, newIdIfCopied }, row) {
    // Without its module or materials, a skill that was hidden with them would show.
    const hasModule = row.module_id === "" || newIdIfCopied(row.module_id) !== null;
    if (
      !hasModule ||
      (row.sources.length > 0 && !row.sources.some(({ materialId }) => newIdIfCopied(materialId)))
    )
      throw new Refusal("failed_precondition", "What it's taught in isn't imported.");
    const all = await skillRows(tx, courseId);
    // It may have been derived from the imported materials in the meantime.
    const twin = all.find(({ origin }) => origin !== "" && origin === row.origin);
    if (twin !== undefined && twin.edited.length > 0)
      throw new Refusal("failed_precondition", "The course already has it.");
    const others = all.filter((each) => each !== twin);
    if (row.removed_at === null && others.filter(({ removed_at }) => removed_at === null).length >= skillsMax)
      throw new Refusal("failed_precondition", `A course can have at most ${skillsMax} skills.`);
    for (const linksOf of links) {
      const graph = new Map(others.map((each) => [each.id, linksOf(each)]));
      if (linksOf(row).some((id) => cycleThrough(graph, row.id, id) !== null))
        throw new Refusal("failed_precondition", "It depends on itself.");
    }
    if (twin !== undefined) await tx.deleteFrom("skills").where("id", "=", twin.id).execute();
    return row;
  },
  async remove({ tx, now, courseId }, id) {
    await tx.deleteFrom("skills").where("id", "=", id).execute();
    await requestCourseUpdates(tx, courseId, now);
  },
};
