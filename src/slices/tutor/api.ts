/** What other slices may use of the tutor. */
export { countQuestion } from "./conversations/question-limit.ts";
export { answerForGroup } from "./group-answer.ts";

export { rulesRefusals, tutorRules } from "./rules/tutor-rules.ts";
