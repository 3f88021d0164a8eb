/** What other slices may use from grading. Everything else in this folder is private. */

export {
  type AnswerChange,
  type AnswerPlace,
  type AnswerScore,
  dropAnswerScores,
  historyOfAnswer,
  keepQuestionPoints,
  loadAnswerScores,
  saveAnswerScore,
  scoreOfAnswer,
  scoresOfQuestion,
  shownScore,
} from "./answer-scores.ts";
export { ChosenLevel, chosenLevels, gradeByRubric, shownCriteria, startOfAnswer } from "./chosen-levels.ts";
export { claimWork, GraderClaim } from "./claims.ts";
export { compareGraders } from "./deductions/compare-graders.ts";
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
  shownDeductions,
  startOf,
} from "./deductions/deducted.ts";
export { deductionsPart } from "./deductions/deduction-life.ts";
export {
  appliedOf,
  applyDeductions,
  changesDeduction,
  checkedDeduction,
  Deduction,
  deductionById,
  deductionIdField,
  deductionIdsField,
  deductionOf,
  deductionPointsField,
  deductionRows,
  deductionsMax,
  deductionsOf,
  deductionTitleField,
  dropDeduction,
  insertDeduction,
  managesDeduction,
  partFields,
  partOf,
  scaleDeductions,
} from "./deductions/deductions.ts";
export { detailsOf, requireNoDetails } from "./deductions/grade-details.ts";
export {
  type GradedPaper,
  type GradedPart,
  gradedPapers,
  papersOf,
  papersOfKind,
} from "./deductions/papers.ts";
export { addToHistory, dropChanges, moveChanges, selectChanges } from "./history.ts";
export {
  hiddenNames,
  type NameView,
  namesForGraders,
  newPseudonymKey,
  openNames,
  pseudonymOf,
} from "./names.ts";
export { fromHundredths, hasTwoDecimals, toHundredths } from "./points.ts";
export { regradeRequestColumns } from "./regrade-requests/columns.ts";
export { announceRegradeRequest } from "./regrade-requests/notification.ts";
export {
  answeredRequest,
  type MayRequestRegrade,
  mayRequestRegrade,
  openedRequest,
  openRequestRefusals,
  regradeRequestRefused,
  requireAnswered,
  samePoints,
  threadReader,
} from "./regrade-requests/rules.ts";
export {
  acceptsField,
  RegradeRequestOutcome,
  RegradeThread,
  reasonField,
  regradeRequestDaysMax,
  regradeRequestDaysUsual,
} from "./regrade-requests/schema.ts";
export { announceRelease, launchableWork, releasesGrades } from "./release.ts";
export {
  bestOf,
  Choice,
  Criterion,
  Level,
  moveGrade,
  pointsOfChoices,
  requireSound,
} from "./rubric.ts";
export { scaledParts, scaledScore } from "./scaled-scores.ts";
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
export type { DeductionRow, Score, ScoreChange } from "./tables.ts";
