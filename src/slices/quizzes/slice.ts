/** Quizzes, attempts and results. */

import { copyChoice } from "#contributions/course-setup.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { ExtensionRow } from "#slices/activities/api.ts";
import { activityThing } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { addStudentTime } from "./accommodations/add-student-time.ts";
import { addTime, reopenJob } from "./accommodations/add-time.ts";
import { listAccommodations } from "./accommodations/list-accommodations.ts";
import { removeAccommodation } from "./accommodations/remove-accommodation.ts";
import { setAccommodation } from "./accommodations/set-accommodation.ts";
import { checkPreview } from "./attempts/check-preview.ts";
import { submitOverdue } from "./attempts/finish.ts";
import { getAnswerFile } from "./attempts/get-answer-file.ts";
import { attemptOperations } from "./attempts/operations.ts";
import { previewQuiz } from "./attempts/preview-quiz.ts";
import { reviewAttempt } from "./attempts/review-attempt.ts";
import { quizEvidence } from "./contributions/evidence.ts";
import { lastAttempts, quizKind } from "./contributions/kind.ts";
import { quizNotifications } from "./contributions/notifications.ts";
import { answerPapers } from "./contributions/papers.ts";
import { indexedQuizzes, launchableQuizzes } from "./contributions/places.ts";
import { portableQuizzes } from "./contributions/portable.ts";
import { quizzesToStudy } from "./contributions/study-items.ts";
import { quizActs } from "./contributions/things.ts";
import { quizWebhooks } from "./contributions/webhooks.ts";
import { quizzesLife } from "./course-life.ts";
import { examEndpoints, getExamConfig } from "./exams/endpoints.ts";
import { monitorExam } from "./exams/monitor-exam.ts";
import { presenceRoom } from "./exams/presence.ts";
import { examBrowserGuard } from "./exams/requirements.ts";
import { migrations } from "./migrations.ts";
import { quizzesPerson } from "./person-life.ts";
import { createQuiz } from "./quiz/create-quiz.ts";
import { deleteQuiz } from "./quiz/delete-quiz.ts";
import { getQuiz } from "./quiz/get-quiz.ts";
import { getQuizParts } from "./quiz/get-quiz-parts.ts";
import { listQuizzes } from "./quiz/list-quizzes.ts";
import { setQuizParts } from "./quiz/set-quiz-parts.ts";
import { updateQuiz } from "./quiz/update-quiz.ts";
import { declineAnswerRegrade, reopenAnswerRegrade } from "./regrade-requests/answer-request.ts";
import { requestAnswerRegrade } from "./regrade-requests/request-answer-regrade.ts";
import { exportResults } from "./results/export-results.ts";
import { getAnswerToGrade } from "./results/get-answer-to-grade.ts";
import { gradeAnswer } from "./results/grade-answer.ts";
import { gradeEqualAnswers } from "./results/grade-equal-answers.ts";
import { listAskedItems } from "./results/list-asked-items.ts";
import { listResults } from "./results/list-results.ts";
import { previewRegrade } from "./results/preview-regrade.ts";
import { regradeItem, regradeJob } from "./results/regrade-item.ts";
import { releaseResults } from "./results/release-results.ts";
import { getQuizStatistics } from "./statistics/get-quiz-statistics.ts";
import { quizSubject } from "./subjects.ts";
import { type QuizzesTable, quizzesTables } from "./tables.ts";

export const quizzesSlice = {
  name: "quizzes",
  grpcService: "QuizzesService",
  audience: "none",
  summary: "Quizzes, attempts and results.",
  operations: [
    createQuiz,
    updateQuiz,
    deleteQuiz,
    getQuiz,
    listQuizzes,
    setQuizParts,
    getQuizParts,
    setAccommodation,
    removeAccommodation,
    listAccommodations,
    addTime,
    addStudentTime,
    monitorExam,
    getExamConfig,
    ...attemptOperations,
    listResults,
    exportResults,
    releaseResults,
    listAskedItems,
    getAnswerToGrade,
    gradeAnswer,
    previewRegrade,
    regradeItem,
    getQuizStatistics,
    gradeEqualAnswers,
    requestAnswerRegrade,
    declineAnswerRegrade,
    reopenAnswerRegrade,
  ],
  staysOpen: [
    { reason: "Showing the proctor that they are online.", only: [presenceRoom] },
    {
      reason: "The list of quizzes, and the files of their own answers.",
      only: [listQuizzes, getAnswerFile],
    },
    {
      reason: "Taking graded quizzes, so that students miss no deadline.",
      only: [getQuiz, ...attemptOperations],
      except: [reviewAttempt],
      when: ({ row, parent = row }: Record<string, QuizzesTable>) => parent?.graded === true,
    },
  ],
  migrations,
  withinSections: [
    { reason: "The quiz itself.", only: [getQuizParts, previewQuiz, checkPreview] },
    {
      reason: "Their own quizzes.",
      only: [createQuiz, updateQuiz, deleteQuiz, setQuizParts],
      changesActivity: true,
    },
    {
      reason: "Filtered by `visibleStudents`.",
      only: [
        getQuiz,
        listQuizzes,
        listAccommodations,
        listResults,
        monitorExam,
        presenceRoom,
        exportResults,
        listAskedItems,
        getAnswerToGrade,
      ],
    },
    { reason: "The input names the student.", only: [setAccommodation, addStudentTime] },
    {
      reason: "One student's work.",
      only: [
        reviewAttempt,
        getAnswerFile,
        gradeAnswer,
        gradeEqualAnswers,
        declineAnswerRegrade,
        reopenAnswerRegrade,
      ],
      students: ({ row }: FoundRow<{ student_id: string }>) => [row.student_id],
    },
    {
      reason: "One student's accommodation.",
      only: [removeAccommodation],
      students: ({ row }: FoundRow<ExtensionRow>) => [row.owner_id],
    },
  ],
  tables: quizzesTables,
  course: quizzesLife,
  person: quizzesPerson,
  things: [activityThing(quizSubject)],
  rooms: [presenceRoom],
  endpoints: examEndpoints,
  schedules: [submitOverdue],
  jobs: [regradeJob, reopenJob],
  contributes: [
    ...quizWebhooks,

    ...quizNotifications,
    quizActs,
    examBrowserGuard,
    indexedQuizzes,

    launchableQuizzes,
    portableQuizzes,
    quizzesToStudy,
    lastAttempts,
    quizKind,
    answerPapers,
    quizEvidence,
    copyChoice({
      name: "quizzes",
      isDefault: true,
      needs: ["question_bank", "gradebook", "work_modes", "images"],
    }),
  ],
} as const satisfies Slice;
