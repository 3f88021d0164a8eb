/** What other slices may use from grading. Everything else in this folder is private. */
export {
  type Applied,
  AppliedDeduction,
  afterChange,
  appliedAfter,
  appliedIn,
  Deducted,
  type DeductedPoints,
  type DeductionChange,
  deduct,
  deductionFields,
  scaledPoints,
  shownDeductions,
  startOf,
} from "./deducted.ts";
export { fromHundredths, hasTwoDecimals, toHundredths } from "./points.ts";
export {
  bestOf,
  Choice,
  Criterion,
  Level,
  moveGrade,
  pointsOfChoices,
  requireSound,
} from "./rubric.ts";
export {
  dropScores,
  type ScoredAttempt,
  saveScore,
  scoredAttempts,
  scorePoints,
  scoresOfWork,
  selectScores,
  withScores,
} from "./scores.ts";
export type { Score } from "./tables.ts";
