/** Practice rounds, flashcards and the personal path. */

import { copyChoice } from "#contributions/course-setup.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { lastPracticed, practiceEvidence, roundsForTutor } from "./contributions.ts";
import { practiceLife } from "./course-life.ts";
import { onSkillsDerived, readMaterials } from "./extracts/read-materials.ts";
import { getCards } from "./flashcards/get-cards.ts";
import { reviewCard } from "./flashcards/review-card.ts";
import { getOverview } from "./get-overview.ts";
import { approveTerms } from "./guide/approve-terms.ts";
import { draftCards, listCardDrafts, reviewCardDraft } from "./guide/card-drafts.ts";
import { reviewedGuide } from "./guide/decisions.ts";
import { dismissReports } from "./guide/dismiss-reports.ts";
import { draftTopics, draftTopicsJob, listStudyTopics } from "./guide/draft-topics.ts";
import { getGuide } from "./guide/get-guide.ts";
import { getGuideReview } from "./guide/get-guide-review.ts";
import { indexedTerms } from "./guide/indexed.ts";
import { reportProblem } from "./guide/report-problem.ts";
import { saveTerm } from "./guide/save-term.ts";
import { cardsToReview } from "./guide/waiting.ts";
import { migrations } from "./migrations.ts";
import { listMistakes } from "./mistakes/list-mistakes.ts";
import { listMostMissed } from "./mistakes/list-most-missed.ts";
import { getNextStep } from "./path/get-next-step.ts";
import { getProfile } from "./path/get-profile.ts";
import { recordSuggestion } from "./path/record-suggestion.ts";
import { setProfile } from "./path/set-profile.ts";
import { answerQuestion } from "./rounds/answer-question.ts";
import { findPassage } from "./rounds/find-passage.ts";
import { getRound } from "./rounds/get-round.ts";
import { startRound } from "./rounds/start-round.ts";
import { listSubjects } from "./rules/list-subjects.ts";
import { setRule } from "./rules/set-rule.ts";
import { getStudy, setExam } from "./study/get-study.ts";
import { practiceTables } from "./tables.ts";

export const practiceSlice = {
  name: "practice",
  grpcService: "PracticeService",
  uses: [
    "assistants",
    "problems",
    "language-models",
    "courses",
    "activities",
    "materials",
    "search",
    "question-bank",
    "skills",
  ],
  audience: "none",
  summary: "The study guide, practice rounds, flashcards and the personal path.",
  operations: [
    getStudy,
    setExam,
    listStudyTopics,
    draftTopics,
    getOverview,
    startRound,
    getRound,
    answerQuestion,
    findPassage,
    listMistakes,
    listMostMissed,
    getCards,
    reviewCard,
    getProfile,
    setProfile,
    getNextStep,
    recordSuggestion,
    listSubjects,
    setRule,
    getGuide,
    getGuideReview,
    saveTerm,
    approveTerms,
    draftCards,
    listCardDrafts,
    reviewCardDraft,
    reportProblem,
    dismissReports,
  ],
  staysOpen: [
    {
      reason: "The next step in other courses, and settings for all of them.",
      only: [getNextStep, getProfile, setProfile],
    },
  ],
  migrations,
  withinSections: [
    { reason: "Their own settings and next step." },
    {
      reason: "Their own practice.",
      only: [
        getStudy,
        setExam,
        getOverview,
        startRound,
        getRound,
        answerQuestion,
        findPassage,
        listMistakes,
        getCards,
        reviewCard,
        recordSuggestion,
        getGuide,
        reportProblem,
        getNextStep,
      ],
    },
    {
      reason: "The study guide. The most missed questions are filtered.",
      only: [
        listStudyTopics,
        draftTopics,
        listMostMissed,
        listSubjects,
        getGuideReview,
        saveTerm,
        approveTerms,
        draftCards,
        listCardDrafts,
        reviewCardDraft,
        dismissReports,
      ],
    },
  ],
  tables: practiceTables,
  course: practiceLife,
  jobs: [readMaterials, draftTopicsJob],
  subscribers: [onSkillsDerived],
  contributes: [
    practiceEvidence,
    lastPracticed,
    reviewedGuide,
    indexedTerms,
    roundsForTutor,
    cardsToReview,
    copyChoice({ name: "practice", isDefault: true }),
  ],
} as const satisfies Slice;
