/** The API's types for skills and mastery, and their limits. */

import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { personField } from "#kernel/access/person-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";
import { answersToTell, masteryLevels } from "./mastery/fold.ts";

/** The most skills in one course. One step of a job must be able to save them all. */
export const skillsMax = 200;
export const skillTitleLengthMax = 120;
export const prerequisitesMax = 10;
export const sourcesMax = 20;

export const skillIdField = idField("the skill");
export const skillTitleField = lineField(skillTitleLengthMax, "What students learn, in a few words.");

export const MasteryLevel = z.enum(masteryLevels).meta({ id: "MasteryLevel" });

export const SkillSummary = z
  .object({
    skillId: z.string(),
    title: z.string(),
    moduleId: z.string().meta({ description: "Empty for the general contents." }),
    moduleTitle: z.string(),
    prerequisiteIds: z.array(z.string()).meta({ description: "The skills to learn first." }),
  })
  .meta({ id: "SkillSummary" });

export const prerequisiteIdsField = z
  .array(idField("a skill of the same course"))
  .max(prerequisitesMax)
  .meta({ description: "The skills to learn first." });
export const materialIdsField = z.array(idField("a material of the same course")).max(sourcesMax).meta({
  description: "The materials that teach it. Students see the skill once they can open one of them.",
});

export const SavedSkill = z.object({ skillId: z.string(), version: z.int() }).meta({ id: "SavedSkill" });

export const SkillMaterial = z
  .object({ materialId: z.string(), title: z.string(), path: pathField })
  .meta({ id: "SkillMaterial", description: "Where a skill is taught. The path opens at its section." });

export const chanceField = z
  .number()
  .nullable()
  .meta({
    description: `The chance of a right answer, from 0 to 1. Null with fewer than ${answersToTell} answers.`,
  });

export const StudentSkill = SkillSummary.extend({
  level: MasteryLevel,
  chance: chanceField,
  answers: z.int(),
  right: z.int(),
  rightInARow: z.int(),
}).meta({ id: "StudentSkill" });

export const studentIdField = personField("the student").optional().meta({ description: "Default: you." });
