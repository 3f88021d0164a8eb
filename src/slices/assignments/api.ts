/** What other slices may use from assignments. Everything else in this folder is private. */

export { assignmentsSeenBy, hiddenTaskIds } from "./assignment/seen-assignments.ts";
export { dueAtField, pointsMaxField } from "./assignment/settings-schema.ts";
export {
  createTextAssignment,
  replaceTask,
  submitText,
  type TextSubmitting,
  textRefusals,
} from "./assignment/text-work.ts";
export {
  ChosenLevel,
  ChosenLevelInput,
  CriterionInput,
  criteriaMax,
  RubricCriterion,
} from "./grading/grading-schema.ts";
export { fromHundredths, hasTwoDecimals, toHundredths } from "./grading/points.ts";
export { gradeByRubric } from "./rubrics/grade-by-rubric.ts";
export { assignmentIdField } from "./schema.ts";
export { signerOf } from "./submissions/signing.ts";
export { feedbackField, feedbackLengthMax, pointsField } from "./submissions/submission-schema.ts";
