/** What other slices may use from practice. Everything else in this folder is private. */

export { interestsOf } from "./path/profile.ts";
export { pinSkill, practiceRulesOf } from "./rules/rules.ts";
