/** Everything that belongs to the skills slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { trainableModel, trainingOptOuts } from "#slices/predictions/api.ts";
import { skillsLife } from "./course-life.ts";
import { deriveSkills } from "./deriving/derive-skills.ts";
import { recomputeClass } from "./mastery/recompute.ts";
import { tracingModel } from "./model/tracing-model.ts";
import { optedOutPeople } from "./personalization/opt-outs.ts";
import { onChanges } from "./updates/on-changes.ts";
import { findOlderCourses, runUpdates } from "./updates/run-updates.ts";
import { skills } from "./migrations/0001-skills.ts";
import { skillsPerson } from "./person-life.ts";
import { skillsTables } from "./tables.ts";

export const skillsSlice = {
  name: "skills",
  grpcService: "SkillsService",
  summary: "The skills of a course, and how well each student has mastered them.",
  operations: [],
  migrations: [skills],
  tables: skillsTables,
  course: skillsLife,
  person: skillsPerson,
  subscribers: [onChanges],
  schedules: [findOlderCourses, runUpdates],
  jobs: [deriveSkills, recomputeClass],
  contributes: [
    trainableModel(tracingModel),
    trainingOptOuts(async (database, personIds) => (await optedOutPeople(database)).intersection(new Set(personIds))),
  ],
} as const satisfies Slice;
