/** Quizzes, attempts and results. */

import { copyChoice } from "#contributions/course-setup.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { addStudentTime } from "./accommodations/add-student-time.ts";
import { addTime, reopenJob } from "./accommodations/add-time.ts";
import { addAnswerFile } from "./attempts/add-answer-file.ts";
import { checkAnswer } from "./attempts/check-answer.ts";
import { checkPreview } from "./attempts/check-preview.ts";
import { submitOverdue } from "./attempts/finish.ts";
import { getAnswerFile } from "./attempts/get-answer-file.ts";
import { getAttempt } from "./attempts/get-attempt.ts";
import { getAttemptStatus } from "./attempts/get-attempt-status.ts";
import { getMyAttempts } from "./attempts/get-my-attempts.ts";
import { attemptOperations } from "./attempts/operations.ts";
import { previewQuiz } from "./attempts/preview-quiz.ts";
import { resumeAttempt } from "./attempts/resume-attempt.ts";
import { reviewAttempt } from "./attempts/review-attempt.ts";
import { saveAnswer } from "./attempts/save-answer.ts";
import { startAttempt } from "./attempts/start-attempt.ts";
import { submitAttempt } from "./attempts/submit-attempt.ts";
import { scoreAttemptJob } from "./attempts/unscored-answers.ts";
import { correctedKeys } from "./contributions/corrected-keys.ts";
import { drawnVersions } from "./contributions/drawn-versions.ts";
import { quizEvidence } from "./contributions/evidence.ts";
import { lastAttempts, quizKind } from "./contributions/kind.ts";
import { quizNotifications } from "./contributions/notifications.ts";
import { answerPapers } from "./contributions/papers.ts";
import { indexedQuizzes, launchableQuizzes } from "./contributions/places.ts";
import { portableQuizzes } from "./contributions/portable.ts";
import { quizzesToStudy } from "./contributions/study-items.ts";
import { quizActs } from "./contributions/things.ts";
import { quizFeedback } from "./contributions/tutor-feedback.ts";
import { quizWebhooks } from "./contributions/webhooks.ts";
import { quizzesLife } from "./course-life.ts";
import { examEndpoints, getExamConfig } from "./exams/endpoints.ts";
import { getExamLock, isOfExam, quizLocks } from "./exams/lock.ts";
import { monitorExam } from "./exams/monitor-exam.ts";
import { presenceRoom } from "./exams/presence.ts";
import { createMoveCode, sendExamMessage, setExamLock } from "./exams/proctor.ts";
import { migrations } from "./migrations.ts";
import { quizzesPerson } from "./person-life.ts";
import { createQuiz } from "./quiz/create-quiz.ts";
import { getQuiz } from "./quiz/get-quiz.ts";
import { getQuizParts } from "./quiz/get-quiz-parts.ts";
import { heldKeysGuard } from "./quiz/held-keys.ts";
import { listQuizzes } from "./quiz/list-quizzes.ts";
import { setQuizParts } from "./quiz/set-quiz-parts.ts";
import { updateQuiz } from "./quiz/update-quiz.ts";
import { declineAnswerRegrade, reopenAnswerRegrade } from "./regrade-requests/answer-request.ts";
import { requestAnswerRegrade } from "./regrade-requests/request-answer-regrade.ts";
import { claimAnswer } from "./results/answers-to-grade.ts";
import { exportResults } from "./results/export-results.ts";
import { getAnswerToGrade } from "./results/get-answer-to-grade.ts";
import { gradeAnswer } from "./results/grade-answer.ts";
import { gradeEqualAnswers } from "./results/grade-equal-answers.ts";
import { listAskedItems } from "./results/list-asked-items.ts";
import { listResults } from "./results/list-results.ts";
import { previewRegrade } from "./results/preview-regrade.ts";
import {
  isOfAssignedQuestion,
  isRequestOfAssignedQuestion,
  setQuestionGraders,
} from "./results/question-graders.ts";
import { regradeItem, regradeJob } from "./results/regrade-item.ts";
import { releaseResults } from "./results/release-results.ts";
import { getQuizStatistics } from "./statistics/get-quiz-statistics.ts";
import { quizSubject } from "./subjects.ts";
import type { QuizAttemptsTable } from "./tables.ts";
import { type QuizzesTable, quizzesTables } from "./tables.ts";

export const quizzesSlice = {
  name: "quizzes",
  grpcService: "QuizzesService",
  uses: ["identity", "courses", "activities", "materials", "grading", "question-bank"],
  audience: "none",
  summary: "Quizzes, attempts and results.",
  operations: [
    createQuiz,
    updateQuiz,
    getQuiz,
    listQuizzes,
    setQuizParts,
    getQuizParts,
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
    getExamLock,
    createMoveCode,
    setExamLock,
    sendExamMessage,
    setQuestionGraders,
    claimAnswer,
  ],
  staysOpen: [
    { reason: "Showing the proctor that they are online.", only: [presenceRoom] },
    {
      reason: "The list of quizzes, and the files of their own answers.",
      only: [listQuizzes, getAnswerFile, getExamLock],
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
    { reason: "The quiz itself.", only: [getExamLock, getQuizParts, previewQuiz, checkPreview] },
    {
      reason: "Their own quizzes.",
      only: [createQuiz, updateQuiz, setQuizParts],
      changesActivity: true,
    },
    { reason: "The message only reaches their sections.", only: [sendExamMessage] },
    {
      reason: "Filtered by `visibleStudents`.",
      only: [
        getQuiz,
        listQuizzes,
        listResults,
        monitorExam,
        presenceRoom,
        exportResults,
        listAskedItems,
        getAnswerToGrade,
        claimAnswer,
      ],
    },
    {
      reason: "The input names the student.",
      only: [addStudentTime, createMoveCode, setExamLock],
    },
    {
      reason: "One student's attempt.",
      only: [reviewAttempt],
      students: ({ row }: FoundRow<QuizAttemptsTable>) => [row.student_id],
    },
    {
      reason: "One student's answer.",
      isAssigned: isOfAssignedQuestion,
      only: [getAnswerFile, gradeAnswer, gradeEqualAnswers],
      students: ({ row }: FoundRow<{ student_id: string }>) => [row.student_id],
    },
    {
      reason: "One student's regrade request.",
      isAssigned: isRequestOfAssignedQuestion,
      only: [declineAnswerRegrade, reopenAnswerRegrade],
      students: ({ row }: FoundRow<{ student_id: string }>) => [row.student_id],
    },
  ],
  openInExamRoom: [
    {
      reason: "The attempt, with your messages.",
      only: [
        startAttempt,
        getAttempt,
        saveAnswer,
        checkAnswer,
        addAnswerFile,
        getAnswerFile,
        submitAttempt,
        reviewAttempt,
        presenceRoom,
      ],
      during: isOfExam,
    },
    {
      reason: "The exam's page, to continue on another device with a proctor's code.",
      only: [getQuiz, getMyAttempts, getAttemptStatus, resumeAttempt],
      alsoFor: "other_sign_ins",
      during: isOfExam,
    },
    { reason: "Finding the way back to the exam.", only: [getExamLock], alsoFor: "other_sign_ins" },
  ],
  tables: quizzesTables,
  course: quizzesLife,
  person: quizzesPerson,
  things: [activityThing(quizSubject)],
  rooms: [presenceRoom],
  endpoints: examEndpoints,
  schedules: [submitOverdue],
  jobs: [regradeJob, reopenJob, scoreAttemptJob],
  contributes: [
    ...quizWebhooks,
    quizFeedback,

    ...quizNotifications,
    quizActs,
    quizLocks,
    indexedQuizzes,

    launchableQuizzes,
    portableQuizzes,
    quizzesToStudy,
    lastAttempts,
    quizKind,
    drawnVersions,
    correctedKeys,
    heldKeysGuard,
    answerPapers,
    quizEvidence,
    copyChoice({
      name: "quizzes",
      isDefault: true,
      needs: ["question_bank", "gradebook", "work_modes", "images"],
    }),
  ],
} as const satisfies Slice;
