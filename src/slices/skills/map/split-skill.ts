import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { editsSkill, skillRow } from "../policy.ts";
import { SavedSkill, skillIdField } from "../schema.ts";
import type { SkillSection } from "../stored-values.ts";
import { operation } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";
import { outlineOfSkill, spanOf, splitOrigin, splitPoints } from "./sections.ts";
import { requireRoom } from "./skill-changes.ts";

/** The new skill's origin names the section, so deriving cuts each new version of the file there too. */
export const splitSkill = operation({
  name: "skills.splitSkill",
  summary: "Starts a new skill at one of a skill's sections.",
  kind: "command",
  input: z.strictObject({
    skillId: skillIdField,
    sectionId: z.string().max(400).meta({ description: "One of the skill's `sections` in the skill map." }),
  }),
  output: SavedSkill,
  policy: editsSkill,
  refusals: { too_many_skills: "failed_precondition" },
  async handle({ input: { sectionId }, found: { row, courseId }, actor, tx, now, newId }) {
    const start = splitPoints(row).find((section) => splitOrigin(section) === sectionId);
    const source = row.sources.find(({ materialId }) => materialId === start?.materialId);
    if (start === undefined || source === undefined)
      throw invalidField("sectionId", "This section is no longer part of the topic.");
    await requireRoom(tx, courseId);
    const { sections, objectives } = outlineOfSkill(row);
    const isInSource = ({ materialId }: Pick<SkillSection, "materialId">) => materialId === source.materialId;
    const moved = sections.slice(sections.map(splitOrigin).indexOf(sectionId)).filter(isInSource);
    const kept = sections.filter((section) => !moved.includes(section));
    const rest = { ...source, ...spanOf(kept.filter(isInSource)) };
    await skillRow.update({ tx, actor, now }, row, {
      sources: [rest, ...row.sources.filter((each) => !isInSource(each))],
      outline: { sections: kept, objectives },
    });
    const added = {
      ...row,
      id: newId(),
      origin: sectionId,
      title: start.name,
      sources: [{ ...source, ...spanOf(moved) }],
      outline: { sections: moved, objectives: [] },
      edited: [],
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx.insertInto("skills").values(added).execute();
    await requestCourseUpdates(tx, courseId, now);
    return { skillId: added.id, version: added.version };
  },
});
