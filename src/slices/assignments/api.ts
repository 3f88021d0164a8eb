/** What other slices may use from assignments. Everything else in this folder is private. */

export { assignmentsSeenBy } from "./assignment/seen-assignments.ts";
export { fromHundredths, hasTwoDecimals, toHundredths } from "./grading/points.ts";
export { assignmentIdField } from "./schema.ts";
export { CriterionInput, criteriaMax } from "./grading/grading-schema.ts";
