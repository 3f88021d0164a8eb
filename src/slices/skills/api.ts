/** What other slices may use from skills. Everything else in this folder is private. */

export { skillsDerived } from "./events.ts";
export { skillByQuestion, skillByTask } from "./map/matches.ts";
export { organizationalMaterials } from "./map/material-roles.ts";
export { loadTopicFinder, objectivesBySkill, skillOfPassage } from "./map/sections.ts";
export { courseSkills, moduleTitles, type Skill, skillsOfStudent } from "./map/skills.ts";
export {
  type SourcedEvidence,
  shownEvidence,
  shownEvidenceByCourse,
} from "./mastery/evidence.ts";
export {
  isOnTrack,
  type MasteryLevel,
  masteryLevels,
  notStarted,
  rightInARowToMoveOn,
  type SkillMastery,
} from "./mastery/fold.ts";
export { type ClassMastery, classActivity, classMastery } from "./mastery/stored-mastery.ts";
export {
  type MasteryFacts,
  masteryOfStudent,
  masteryOfStudents,
  type StudentMastery,
} from "./mastery/student-mastery.ts";
export { isRight } from "./model/counters.ts";
export { isPersonalized, loadPersonalized } from "./personalization/opt-outs.ts";
export { updateSkillsNow } from "./updates/update-now.ts";
