/** Stored mastery is derived, so it ends with an account and is calculated again for the one that is kept. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { SkillsTables } from "./tables.ts";

export const skillsPerson = personLifeFor<SkillsTables>()({
  tables: {
    skills: { key: ["id"], authored: ["updated_by"] },
    skill_matches: "nobody",
    skill_courses: "nobody",
    student_mastery: {
      key: ["course_id", "person_id"],
      theirs: ["person_id"],
      shown: "Mastery of skills",
      whenMerged: "ended",
    },
    skill_updates: {
      key: ["course_id", "kind", "person_id"],
      theirs: ["person_id"],
      shown: { never: "It only says that a calculation is waiting." },
      whenMerged: "ended",
    },
    personalization_opt_outs: {
      key: ["person_id"],
      theirs: ["person_id"],
      shown: "Personalization turned off",
    },
  },
});
