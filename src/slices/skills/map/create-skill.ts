import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { materialIdsField, prerequisiteIdsField, SavedSkill, skillsMax, skillTitleField } from "../schema.ts";
import { operation, type SkillsTable } from "../tables.ts";
import { requestCourseUpdates } from "../updates/requests.ts";
import { changedColumns, requireRoom } from "./skill-changes.ts";
import { moduleTitles } from "./skills.ts";

/** Questions that fit it better than their current skill move to it a moment later. */
export const createSkill = operation({
  name: "skills.createSkill",
  summary: "Adds a skill to the end of a module.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    moduleId: idField("the module").nullable().default(null),
    title: skillTitleField,
    prerequisiteIds: prerequisiteIdsField.default([]),
    materialIds: materialIdsField.default([]),
  }),
  output: SavedSkill,
  policy: isCourseStaff,
  refusals: { too_many_skills: "failed_precondition" },
  async handle({ input, actor, tx, now, newId }) {
    const { courseId, title } = input;
    const moduleId = input.moduleId ?? "";
    if (!(await moduleTitles(tx, courseId, { drafts: true })).has(moduleId))
      throw invalidField("moduleId", "This module isn't in the course.");
    await requireRoom(tx, courseId);
    const row: SkillsTable = {
      id: newId(),
      course_id: courseId,
      origin: "",
      module_id: moduleId,
      position: skillsMax,
      title,
      sources: [],
      prerequisites: [],
      edited: ["prerequisites"],
      removed_at: null,
      merged_into: null,
      outline: null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx
      .insertInto("skills")
      .values({ ...row, ...(await changedColumns(tx, row, input)) })
      .execute();
    await requestCourseUpdates(tx, courseId, now);
    return { skillId: row.id, version: row.version };
  },
});
