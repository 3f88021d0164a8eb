/** What other slices may use of the tutor. */
export { answerForGroup } from "./group-answer.ts";
