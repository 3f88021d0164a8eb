/** The API's types for skills and mastery, and their limits. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";
import { masteryLevels } from "./mastery/fold.ts";

/** In one course. All of them must fit in one step. */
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
