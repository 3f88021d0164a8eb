/** Everything that belongs to the assignments slice. */

import { copyChoice } from "#contributions/course-setup.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { launchableWork } from "#slices/grading/api.ts";
import { listAnnotations } from "./annotations/list-annotations.ts";
import { removeAnnotation } from "./annotations/remove-annotation.ts";
import { saveAnnotation } from "./annotations/save-annotation.ts";
import { createAssignment } from "./assignment/create-assignment.ts";
import { getAssignment } from "./assignment/get-assignment.ts";
import { listAssignments } from "./assignment/list-assignments.ts";
import { portableAssignments } from "./assignment/portable.ts";
import { updateAssignment } from "./assignment/update-assignment.ts";
import { addAssignmentAttachment } from "./attachments/add-assignment-attachment.ts";
import { addUnsentAttachment } from "./attachments/add-unsent-attachment.ts";
import { assignmentFiles } from "./attachments/attachments.ts";
import { downloadAssignmentAttachment } from "./attachments/download-assignment-attachment.ts";
import { removeAssignmentAttachment } from "./attachments/remove-assignment-attachment.ts";
import { replaceAssignmentAttachment } from "./attachments/replace-assignment-attachment.ts";
import { dropUnsentAttachments } from "./attachments/unsent-attachments.ts";
import { listGradingComments } from "./comments/list-grading-comments.ts";
import { removeGradingComment } from "./comments/remove-grading-comment.ts";
import { saveGradingComment } from "./comments/save-grading-comment.ts";
import { assignmentsLife } from "./course-life.ts";
import { addDeduction } from "./deductions/add-deduction.ts";
import { deleteDeduction, updateDeduction } from "./deductions/change-deduction.ts";
import { deductionJob } from "./deductions/deduction-job.ts";
import { getGradingReport } from "./deductions/get-grading-report.ts";
import { listDeductions } from "./deductions/list-deductions.ts";
import { previewDeduction } from "./deductions/preview-deduction.ts";
import { addDraftFile } from "./drafts/add-draft-file.ts";
import { downloadDraftFile } from "./drafts/download-draft-file.ts";
import { removeDraftFile } from "./drafts/remove-draft-file.ts";
import { saveDraft } from "./drafts/save-draft.ts";
import { submitDraft } from "./drafts/submit-draft.ts";
import { gradeChanged, namesShown } from "./events.ts";
import { addFeedbackFile } from "./grading/add-feedback-file.ts";
import { agreeGrade } from "./grading/agree-grade.ts";
import { chooseAttempt } from "./grading/choose-attempt.ts";
import { claimSubmission } from "./grading/claim-submission.ts";
import { downloadFeedbackFile } from "./grading/download-feedback-file.ts";
import { getGradeHistory } from "./grading/get-grade-history.ts";
import { getGrades } from "./grading/get-grades.ts";
import { getGrading } from "./grading/get-grading.ts";
import { gradeSubmission } from "./grading/grade-submission.ts";
import { removeFeedbackFile } from "./grading/remove-feedback-file.ts";
import { showNames } from "./grading/show-names.ts";
import { submissionPapers } from "./grading/submission-papers.ts";
import { updateGrading } from "./grading/update-grading.ts";
import { indexedAssignments } from "./indexed.ts";
import { assignmentKind } from "./kind.ts";
import { migrations } from "./migrations.ts";
import { assignmentsNotifications } from "./notifications.ts";
import { assignmentsPerson } from "./personal-data/person-life.ts";
import { verifyReceipt } from "./receipts/verify-receipt.ts";
import { answerRegradeRequest } from "./regrade-requests/answer-regrade-request.ts";
import { openRegradeRequest } from "./regrade-requests/open-regrade-request.ts";
import { reopenRegradeRequest } from "./regrade-requests/reopen-regrade-request.ts";
import { getGradeRelease } from "./release/get-grade-release.ts";
import { hideGrades } from "./release/hide-grades.ts";
import { releaseJob } from "./release/release.ts";
import { releaseGrades } from "./release/release-grades.ts";
import { applyRubric } from "./rubrics/apply-rubric.ts";
import { copyRubric } from "./rubrics/copy-rubric.ts";
import { discardRubric } from "./rubrics/discard-rubric.ts";
import { rubricEvidence } from "./rubrics/evidence.ts";
import { getRubric } from "./rubrics/get-rubric.ts";
import { previewRubric } from "./rubrics/preview-rubric.ts";
import { applyRubricJob } from "./rubrics/rubric-job.ts";
import { setRubric } from "./rubrics/set-rubric.ts";
import { assignmentSubject } from "./subjects.ts";
import { downloadSubmission } from "./submissions/download-submission.ts";
import { downloadSubmissions } from "./submissions/download-submissions.ts";
import { getMySubmission } from "./submissions/get-my-submission.ts";
import { getSubmission } from "./submissions/get-submission.ts";
import { getSubmittedAssignment } from "./submissions/get-submitted-assignment.ts";
import { listObservedWork } from "./submissions/list-observed-work.ts";
import { listSubmissions } from "./submissions/list-submissions.ts";
import { submitAssignment } from "./submissions/submit-assignment.ts";
import { submitForStudent } from "./submissions/submit-for-student.ts";
import { withdrawSubmission } from "./submissions/withdraw-submission.ts";
import { type AssignmentsTable, assignmentsTables, type SubmissionsTable } from "./tables.ts";
import { assignmentsActs, assignmentsThings } from "./things.ts";
import { assignmentFeedback } from "./tutor-feedback.ts";
import { assignmentsWebhooks } from "./webhooks.ts";

export const assignmentsSlice = {
  name: "assignments",
  grpcService: "AssignmentsService",
  uses: ["identity", "courses", "activities", "grading", "observers", "materials"],
  summary: "Assignments, submissions and grades.",
  operations: [
    createAssignment,
    updateAssignment,
    listAssignments,
    getAssignment,
    submitAssignment,
    saveDraft,
    addDraftFile,
    removeDraftFile,
    downloadDraftFile,
    submitDraft,
    withdrawSubmission,
    verifyReceipt,
    getMySubmission,
    getSubmittedAssignment,
    downloadSubmission,
    gradeSubmission,
    releaseGrades,
    getGrades,
    setRubric,
    copyRubric,
    getRubric,
    previewRubric,
    applyRubric,
    discardRubric,
    agreeGrade,
    getGradeHistory,
    hideGrades,
    getGradeRelease,
    updateGrading,
    getGrading,
    showNames,
    openRegradeRequest,
    answerRegradeRequest,
    reopenRegradeRequest,
    addFeedbackFile,
    removeFeedbackFile,
    downloadFeedbackFile,
    saveGradingComment,
    listGradingComments,
    removeGradingComment,
    listSubmissions,
    listObservedWork,
    getSubmission,
    downloadSubmissions,
    addAssignmentAttachment,
    addUnsentAttachment,
    replaceAssignmentAttachment,
    removeAssignmentAttachment,
    downloadAssignmentAttachment,
    saveAnnotation,
    removeAnnotation,
    listAnnotations,
    listDeductions,
    addDeduction,
    previewDeduction,
    updateDeduction,
    deleteDeduction,
    getGradingReport,
    submitForStudent,
    chooseAttempt,
    claimSubmission,
  ],
  staysOpen: [
    { reason: "Checking a receipt, and their saved comments if they grade elsewhere." },
    {
      reason: "The tasks of assignments, which only instructors write.",
      only: [listAssignments, getAssignment, getRubric, addUnsentAttachment, downloadAssignmentAttachment],
    },
    {
      reason: "Assignments that a student does alone, so that they miss no deadline.",
      only: [
        getMySubmission,
        saveDraft,
        addDraftFile,
        removeDraftFile,
        downloadDraftFile,
        submitDraft,
        submitAssignment,
      ],
      when: ({ row }: { row: AssignmentsTable }) => row.group_set_id === null,
    },
  ],
  migrations,
  withinSections: [
    { reason: "Their own comments, and receipts." },
    {
      reason: "The assignment itself.",
      only: [getGrading, getRubric, addUnsentAttachment, downloadAssignmentAttachment],
    },
    {
      reason: "The deductions that all graders share. Once one is used, only instructors can change it.",
      only: [listDeductions, addDeduction, updateDeduction, deleteDeduction],
    },
    { reason: "The input names the student.", only: [submitForStudent] },
    {
      reason: "Their own assignments.",
      only: [
        createAssignment,
        updateAssignment,
        setRubric,
        copyRubric,
        discardRubric,
        addAssignmentAttachment,
        replaceAssignmentAttachment,
        removeAssignmentAttachment,
      ],
      changesActivity: true,
    },
    {
      reason: "Filtered by `visibleStudents` or `visibleInWork`.",
      only: [
        listAssignments,
        getAssignment,
        listSubmissions,
        claimSubmission,
        getSubmittedAssignment,
        downloadSubmissions,
        getGrades,
      ],
    },
    {
      reason: "One submission. A group's belongs to the sections of the member who submitted it.",
      isAboutWork: true,
      only: [
        getSubmission,
        downloadSubmission,
        gradeSubmission,
        agreeGrade,
        chooseAttempt,
        getGradeHistory,
        addFeedbackFile,
        saveAnnotation,
        removeAnnotation,
        listAnnotations,
      ],
      students: ({ row }: FoundRow<SubmissionsTable>) => [row.student_id],
      // Only an instructor can form a team across sections.
      isAssigned: ({ row }: FoundRow<SubmissionsTable>, _question, ownIds) =>
        row.group_id !== null && ownIds.has(row.student_id),
    },
    {
      reason: "A part of one submission.",
      isAboutWork: true,
      only: [answerRegradeRequest, reopenRegradeRequest, removeFeedbackFile, downloadFeedbackFile],
      students: ({ parent }: { parent: SubmissionsTable }) => [parent.student_id],
    },
  ],
  tables: assignmentsTables,
  things: assignmentsThings,
  schedules: [dropUnsentAttachments],
  jobs: [applyRubricJob, releaseJob, deductionJob],
  course: assignmentsLife,
  person: assignmentsPerson,
  contributes: [
    assignmentFiles,
    assignmentFeedback,
    ...assignmentsWebhooks,

    ...assignmentsActs,
    ...assignmentsNotifications,
    indexedAssignments,

    portableAssignments,
    assignmentKind,
    launchableWork(assignmentSubject, [gradeChanged, namesShown]),
    submissionPapers,
    rubricEvidence,

    copyChoice({
      name: "assignments",
      isDefault: true,
      needs: ["groups", "gradebook", "work_modes", "images"],
      notes: ["graders_dropped"],
    }),
  ],
} as const satisfies Slice;
