/** Everything that belongs to the skills slice. */
import type { Slice } from "#kernel/declare/slice.ts";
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
  person: skillsPerson,
} as const satisfies Slice;
