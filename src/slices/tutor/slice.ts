/** Everything that belongs to the tutor slice. */

import { copyChoice } from "#contributions/course-setup.ts";
import { closedBooks } from "#contributions/work-limits.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { consentPurpose } from "#slices/consent/api.ts";
import { answerSample } from "./answer-sample.ts";
import { askLlm } from "./conversations/ask-llm.ts";
import { attachFile } from "./conversations/attach-file.ts";
import { conversationRetention, forgetConversations } from "./conversations/conversations.ts";
import { deleteConversation } from "./conversations/delete-conversation.ts";
import { getConversation } from "./conversations/get-conversation.ts";
import { listConversations } from "./conversations/list-conversations.ts";
import { noteHelp } from "./conversations/note-help.ts";
import { tutorRecords } from "./conversations/own-records.ts";
import { rateAnswer } from "./conversations/rate-answer.ts";
import { renameConversation } from "./conversations/rename-conversation.ts";
import { stopAnswer } from "./conversations/stop-answer.ts";
import { storeTurn } from "./conversations/store-turn.ts";
import { approvedCourseAnswers, courseAnswerParts } from "./course-answers/course-answers.ts";
import { createCourseAnswer } from "./course-answers/create-course-answer.ts";
import { getCourseAnswer } from "./course-answers/get-course-answer.ts";
import { indexedCourseAnswers } from "./course-answers/indexed.ts";
import { listCourseAnswers } from "./course-answers/list-course-answers.ts";
import { removeCourseAnswer } from "./course-answers/remove-course-answer.ts";
import { updateCourseAnswer } from "./course-answers/update-course-answer.ts";
import { tutorLife } from "./course-life.ts";
import { exportRatings } from "./insights/export-ratings.ts";
import { getInsights } from "./insights/get-insights.ts";
import { listAskedQuestions } from "./insights/list-asked-questions.ts";
import { listTopics } from "./insights/list-topics.ts";
import { launchableTutor } from "./launchable.ts";
import { measureModel } from "./measure/measure-model.ts";
import { migrations } from "./migrations.ts";
import { tutorPerson } from "./person-life.ts";
import { getCourseRules } from "./rules/get-course-rules.ts";
import { getSchoolRules } from "./rules/get-school-rules.ts";
import { getTutorStatus } from "./rules/get-tutor-status.ts";
import { listWorkModes } from "./rules/list-work-modes.ts";
import { setWorkMode } from "./rules/set-work-mode.ts";
import { closedBookDates } from "./rules/stored-rules.ts";
import { closedBooksAmong } from "./rules/tutor-rules.ts";
import { updateCourseRules } from "./rules/update-course-rules.ts";
import { updateSchoolRules } from "./rules/update-school-rules.ts";
import { tutorTables } from "./tables.ts";
import { exportTrainingSet } from "./training/export-training-set.ts";
import { toolsTrial } from "./trials/tools.ts";
import { explainTrial, resistTrial } from "./trials/writing.ts";

export const tutorSlice = {
  name: "tutor",
  grpcService: "LlmService",
  uses: [
    "identity",
    "courses",
    "activities",
    "materials",
    "assignments",
    "grades",
    "search",
    "language-models",
    "consent",
    "calendar",
    "question-bank",
    "skills",
  ],
  audience: "none",
  summary: "Answers questions from the materials of a course.",
  operations: [
    askLlm,
    stopAnswer,
    attachFile,
    rateAnswer,
    listConversations,
    getConversation,
    renameConversation,
    deleteConversation,
    storeTurn,
    noteHelp,
    getTutorStatus,
    getSchoolRules,
    updateSchoolRules,
    getCourseRules,
    updateCourseRules,
    listWorkModes,
    setWorkMode,
    createCourseAnswer,
    updateCourseAnswer,
    removeCourseAnswer,
    getCourseAnswer,
    listCourseAnswers,
    getInsights,
    listTopics,
    listAskedQuestions,
    exportRatings,
    exportTrainingSet,
    answerSample,
    measureModel,
  ],
  staysOpen: [
    {
      reason:
        "The tutor's page, which says why it's paused and where to get help. It only answers a student in distress.",
      only: [askLlm, stopAnswer, getTutorStatus, listWorkModes],
    },
  ],
  migrations,
  withinSections: [
    {
      reason: "Their own conversations.",
      only: [
        askLlm,
        stopAnswer,
        attachFile,
        listConversations,
        rateAnswer,
        getConversation,
        renameConversation,
        deleteConversation,
      ],
    },
    {
      reason: "Settings and course answers.",
      only: [
        getTutorStatus,
        listWorkModes,
        getCourseRules,
        listCourseAnswers,
        getCourseAnswer,
        createCourseAnswer,
        updateCourseAnswer,
        removeCourseAnswer,
      ],
    },
    {
      reason: "`sharedTurns` only names their own students.",
      only: [getInsights, listTopics, listAskedQuestions, exportRatings],
    },
  ],
  openInExamRoom: [
    {
      reason: "Help in a crisis. The tutor only answers a student in distress.",
      only: [askLlm, stopAnswer, getTutorStatus],
      alsoFor: "other_sign_ins_and_courses",
      needsAttempt: true,
    },
  ],
  tables: tutorTables,
  schedules: [forgetConversations],
  course: tutorLife,
  person: tutorPerson,
  contributes: [
    closedBookDates,
    indexedCourseAnswers,
    approvedCourseAnswers,
    courseAnswerParts,
    launchableTutor,
    conversationRetention,
    consentPurpose(tutorRecords),
    closedBooks(closedBooksAmong),
    copyChoice({ name: "tutor", isDefault: true }),
    explainTrial,
    resistTrial,
    toolsTrial,
  ],
} as const satisfies Slice;
