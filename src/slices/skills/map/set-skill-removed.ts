import { z } from "zod";
import { removesSkill, skillRow } from "../policy.ts";
import { SavedSkill, skillIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";

/** No answer is lost: its questions are matched to the other skills, and come back if it's restored. */
export const setSkillRemoved = operation({
  name: "skills.setSkillRemoved",
  summary: "Removes a skill from the map, or restores it.",
  kind: "command",
  input: z.strictObject({ skillId: skillIdField, isRemoved: z.boolean() }),
  output: SavedSkill,
  policy: removesSkill,
  async handle({ input, found: { row, courseId }, actor, tx, now }) {
    const { version } = await skillRow.update({ tx, actor, now }, row, {
      removed_at: input.isRemoved ? now : null,
      ...(row.merged_into && { merged_into: null }),
    });
    await requestCourseUpdates(tx, courseId, now);
    return { skillId: row.id, version };
  },
});
