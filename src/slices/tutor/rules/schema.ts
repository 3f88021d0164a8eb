/** The tutor's rules in the API. */
import { z } from "zod";
import { SwitchName } from "../pipeline/stage-names.ts";

export const WorkMode = z.enum(["full", "hints", "off", "closed_book", "check_steps"]).meta({
  id: "TutorWorkMode",
  description:
    "How the tutor helps while the work is open: fully, with hints, or not with this work. " +
    "`check_steps` gives hints, and finds the first wrong step with the instructor's solution. " +
    "`closed_book` pauses the tutor and search in the whole course.",
});
export type WorkMode = z.output<typeof WorkMode>;

const solutionLengthMax = 20_000;
export const solutionField = z
  .string()
  .trim()
  .max(
    solutionLengthMax,
    `A solution can have up to ${solutionLengthMax} characters. Keep the steps and results.`,
  )
  .meta({ description: "The worked solution for `check_steps`. Students never get it." });

export const StageSwitch = z
  .strictObject({ stage: SwitchName, enabled: z.boolean() })
  .meta({ id: "TutorStageSwitch" });
export type StageSwitch = z.output<typeof StageSwitch>;

export const stagesField = z
  .array(StageSwitch)
  .max(SwitchName.options.length)
  .refine((all) => new Set(all.map(({ stage }) => stage)).size === all.length, "Name each stage only once.")
  .optional()
  .meta({ description: "The stages to switch. The others stay as they are." });

export const StageSetting = z
  .object({
    stage: SwitchName,
    enabled: z.boolean(),
    byDefault: z.boolean().meta({ description: "Lyceum's default for a school, the school's for a course." }),
  })
  .meta({ id: "TutorStageSetting" });
export type StageSetting = z.output<typeof StageSetting>;

export const SchoolRules = z
  .object({
    enabled: z.boolean().meta({ description: "If false, the tutor is off in every course." }),
    stages: z.array(StageSetting),
    coursesChooseStages: z.boolean().meta({ description: "Whether instructors can switch stages." }),
    showsNames: z
      .boolean()
      .meta({ description: "Whether instructors see who asked. Earlier questions stay anonymous." }),
    supportContact: z.string().max(500).meta({ description: "Who students in distress can talk to." }),
    version: z.int(),
  })
  .meta({ id: "TutorSchoolRules" });
export type SchoolRules = z.output<typeof SchoolRules>;

export const CourseRules = z
  .object({
    enabled: z.boolean(),
    enabledInSchool: z.boolean(),
    stages: z.array(StageSetting),
    choosesStages: z.boolean().meta({ description: "Whether the school lets courses switch stages." }),
    version: z.int(),
  })
  .meta({ id: "TutorCourseRules" });
export type CourseRules = z.output<typeof CourseRules>;
