/** What other slices may use from grading. Everything else in this folder is private. */

export { fromHundredths, hasTwoDecimals, toHundredths } from "#shared/grade-totals/points.ts";
export { loadAdjustments } from "./adjustments.ts";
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
export {
  ChosenLevel,
  chosenLevels,
  gradeByRubric,
  scaledCriteria,
  shownCriteria,
  startOfAnswer,
} from "./chosen-levels.ts";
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
  extraPointsIn,
  shownDeductions,
  startOf,
  sumOf,
  withExtraPoints,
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
export { detailsOf, givenIn, inputOf, requireNoDetails } from "./deductions/grade-details.ts";
export {
  type GradedPaper,
  type GradedPart,
  gradedPapers,
  papersOf,
  papersOfKind,
  type ReadSnapshot,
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
export { requireNotOwn } from "./own-work.ts";
export { acceptRequest, answerRequest, reopenRequest, requestRowsOf } from "./regrade-requests/answers.ts";
export { announceRegradeRequest } from "./regrade-requests/notification.ts";
export {
  dropRequests,
  moveRequests,
  openRequest,
  queuedRequest,
  requestsAbout,
  selectRequests,
  threadReader,
  unansweredRequests,
} from "./regrade-requests/requests.ts";
export {
  type MayRequestRegrade,
  mayRequestRegrade,
  openRequestRefusals,
  regradeRequestRefused,
  shownSince,
} from "./regrade-requests/rules.ts";
export {
  acceptsField,
  RegradeRequestOutcome,
  RegradeThread,
  reasonField,
  regradeRequestDaysMax,
  regradeRequestDaysUsual,
  seenRequestFields,
} from "./regrade-requests/schema.ts";
export {
  activityGradesHidden,
  activityGradesReleased,
  announceRelease,
  launchableWork,
  releasesGrades,
} from "./release.ts";
export {
  bestOf,
  Choice,
  Criterion,
  moveGrade,
  pointsOfChoices,
  requireSound,
} from "./rubric.ts";
export { criteriaOf, loadScoreMover } from "./rubrics/changes.ts";
export { fitRubric } from "./rubrics/fit-rubric.ts";
export { rubricsPart } from "./rubrics/rubric-life.ts";
export { ChosenLevelInput, CriterionInput, criteriaMax, RubricCriterion } from "./rubrics/schema.ts";
export {
  addsToTests,
  adoptRubric,
  currentRubric,
  dropRubrics,
  proposeRubric,
  refuseWhileApplying,
  requireProposal,
  requireRubricVersion,
  rubricsInForce,
  selectRubrics,
  updateRubric,
} from "./rubrics/versions.ts";
export { scaledParts, scaledScore, scaledTestsByHand } from "./scaled-scores.ts";
export {
  dropScores,
  type ScoredAttempt,
  saveScore,
  scoredAttempts,
  scorePoints,
  scoresOfWork,
  selectScores,
  testsByHandOf,
  withScores,
} from "./scores.ts";
export {
  discriminationOf,
  reliabilityOf,
  studentsEnough,
  studentsMin,
  summaryOfGrades,
} from "./statistics.ts";
export type { DeductionRow, RegradeRequestRow, RubricRow, Score, ScoreChange } from "./tables.ts";
