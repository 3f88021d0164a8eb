import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { editsSkill, skillRow } from "../policy.ts";
import {
  materialIdsField,
  prerequisiteIdsField,
  SavedSkill,
  skillIdField,
  skillTitleField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";
import { changedColumns } from "./skill-changes.ts";

/** What is changed here no longer follows the course's contents. A cycle of prerequisites is refused. */
export const updateSkill = operation({
  name: "skills.updateSkill",
  summary: "Changes the title, prerequisites and materials of a skill.",
  kind: "command",
  input: z.strictObject({
    skillId: skillIdField,
    version: versionField("the skill"),
    title: skillTitleField,
    prerequisiteIds: prerequisiteIdsField,
    materialIds: materialIdsField,
  }),
  output: SavedSkill,
  policy: editsSkill,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row, courseId }, actor, tx, now }) {
    await skillRow.requireVersion(tx, row, input.version);
    const { version } = await skillRow.update({ tx, actor, now }, row, await changedColumns(tx, row, input));
    await requestCourseUpdates(tx, courseId, now);
    return { skillId: row.id, version };
  },
});
