/** Everything that belongs to the skills slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { consentPurpose, withoutConsent } from "#slices/consent/api.ts";
import { trainableModel, trainingOptOuts } from "#slices/predictions/api.ts";
import { skillsLife } from "./course-life.ts";
import { deriveSkills } from "./deriving/derive-skills.ts";
import { createSkill } from "./map/create-skill.ts";
import { getSkillMap } from "./map/get-skill-map.ts";
import { listSkillTasks } from "./map/list-skill-tasks.ts";
import { listMaterialRoles, setMaterialRole } from "./map/material-roles.ts";
import { mergeSkill } from "./map/merge-skill.ts";
import { setSkillRemoved } from "./map/set-skill-removed.ts";
import { setTaskSkill } from "./map/set-task-skill.ts";
import { splitSkill } from "./map/split-skill.ts";
import { updateSkill } from "./map/update-skill.ts";
import { explainMastery } from "./mastery/explain-mastery.ts";
import { getMastery } from "./mastery/get-mastery.ts";
import { recomputeClass } from "./mastery/recompute.ts";
import { migrations } from "./migrations.ts";
import { tracingModel } from "./model/tracing-model.ts";
import { skillsPerson } from "./person-life.ts";
import { personalization } from "./personalization/opt-outs.ts";
import { skillsTables } from "./tables.ts";
import { onChanges } from "./updates/on-changes.ts";
import { findOlderCourses, runUpdates } from "./updates/run-updates.ts";

export const skillsSlice = {
  name: "skills",
  grpcService: "SkillsService",
  uses: [
    "identity",
    "courses",
    "activities",
    "materials",
    "search",
    "question-bank",
    "predictions",
    "consent",
  ],
  audience: "none",
  summary: "The skills of a course, and how well each student has mastered them.",
  operations: [
    getSkillMap,
    createSkill,
    updateSkill,
    setSkillRemoved,
    mergeSkill,
    splitSkill,
    listSkillTasks,
    setTaskSkill,
    listMaterialRoles,
    setMaterialRole,
    getMastery,
    explainMastery,
  ],
  staysOpen: [{ reason: "The choice of personalization, which applies to all courses." }],
  migrations,
  withinSections: [
    { reason: "Their own choices." },
    {
      reason: "The map of skills.",
      only: [
        getSkillMap,
        createSkill,
        updateSkill,
        setSkillRemoved,
        mergeSkill,
        splitSkill,
        listSkillTasks,
        setTaskSkill,
        listMaterialRoles,
        setMaterialRole,
      ],
    },
    { reason: "The input names the student.", only: [getMastery, explainMastery] },
  ],
  tables: skillsTables,
  course: skillsLife,
  person: skillsPerson,
  subscribers: [onChanges],
  schedules: [findOlderCourses, runUpdates],
  jobs: [deriveSkills, recomputeClass],
  contributes: [
    trainableModel(tracingModel),
    trainingOptOuts((database, personIds) => withoutConsent(database, personalization, personIds)),
    consentPurpose(personalization),
  ],
} as const satisfies Slice;
