import type { TestScore } from "../../client/contract.ts";

/** How many grades would change if the tests' latest scores were applied. */
export const unappliedCount = (scores: readonly TestScore[]) =>
  scores.filter(({ grade, newGrade }) => grade !== null && newGrade !== null).length;
