/** What other slices may use from assignments. Everything else in this folder is private. */

export { Annotation, annotationFields, annotationIdField } from "./annotations/annotation-schema.ts";
export { isBlankAnnotation, requireFittingShape } from "./annotations/annotations.ts";
export { assignmentsSeenBy, hiddenTaskIds } from "./assignment/seen-assignments.ts";
export { dueAtField, pointsMaxField } from "./assignment/settings-schema.ts";
export {
  createTextAssignment,
  replaceTask,
  submitText,
  type TextSubmitting,
  textRefusals,
} from "./assignment/text-work.ts";
export { datesOf } from "./deadlines/extensions.ts";
export { loadDraftFiles } from "./drafts/drafts.ts";
export {
  assignmentDueChanged,
  assignmentPublished,
  assignmentRestored,
  assignmentUpdated,
  extensionGranted,
  extensionRevoked,
  submissionDeleted,
  submissionReceived,
  submissionWithdrawn,
} from "./events.ts";
export { attemptForGraders } from "./grading/counted-grades.ts";
export { gradableAssignment } from "./grading/gradable.ts";
export { listSubmitted } from "./grading/list-submitted.ts";
export { loadTestScore, testedAttempts, testScores } from "./grading/test-scores.ts";
export {
  applyTestScores,
  attemptsAfter,
  loadHistory,
  loadTestedWork,
  noteNewTestScore,
} from "./grading/tested-work.ts";
export { placeOfAttempt } from "./personal-data/merge-work.ts";
export { isStaffOfAssignment, seesAssignment, seesSubmission, submitsAssignment } from "./policy.ts";
export { signerOf } from "./receipts/signing.ts";
export { assignmentIdField } from "./schema.ts";
export { assignmentSubject } from "./subjects.ts";
export { getMySubmission } from "./submissions/get-my-submission.ts";
export { recordSeenWork, setAllowsRevision } from "./submissions/others-work.ts";
export {
  loadAttempt,
  loadContributors,
  loadRubric,
  loadSubmitters,
  type ReviewedAssignment,
  reviewedAssignments,
  type Submitter,
} from "./submissions/reviewed-work.ts";
export {
  feedbackField,
  feedbackLengthMax,
  pointsField,
  submissionIdField,
} from "./submissions/submission-schema.ts";
