import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { idField } from "#slices/courses/api.ts";
import { editsSkill, skillRow } from "../policy.ts";
import { SavedSkill, skillIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";
import { skillRows } from "./skills.ts";

/**
 * The rows of both skills are still derived from their materials, so a merge outlives a new version of a file. Restoring the
 * merged skill undoes it.
 */
export const mergeSkill = operation({
  name: "skills.mergeSkill",
  summary: "Makes a skill part of another one, with its terms, questions and answers.",
  kind: "command",
  input: z.strictObject({ skillId: skillIdField, intoId: idField("the skill that stays") }),
  output: SavedSkill,
  policy: editsSkill,
  async handle({ input: { intoId }, found: { row, courseId }, actor, tx, now }) {
    const into = (await skillRows(tx, courseId)).find(({ id }) => id === intoId);
    if (into?.removed_at !== null || into.id === row.id || into.module_id !== row.module_id)
      throw invalidField("intoId", "Choose another topic of the same module.");
    const { version } = await skillRow.update({ tx, actor, now }, row, {
      removed_at: now,
      merged_into: intoId,
    });
    await requestCourseUpdates(tx, courseId, now);
    return { skillId: row.id, version };
  },
});
