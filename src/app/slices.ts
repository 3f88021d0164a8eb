/** Every slice, in the order in which their schemas are created. */

import type { Slice } from "#kernel/declare/slice.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { accessExplanationsSlice } from "#slices/access-explanations/slice.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { aiGradingSlice } from "#slices/ai-grading/slice.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { assistantsSlice } from "#slices/assistants/slice.ts";
import { autogradersSlice } from "#slices/autograders/slice.ts";
import { calendarSlice } from "#slices/calendar/slice.ts";
import { chatSlice } from "#slices/chat/slice.ts";
import { clusterSlice } from "#slices/cluster/slice.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { courseImportSlice } from "#slices/course-import/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { forumSlice } from "#slices/forum/slice.ts";
import { gamesSlice } from "#slices/games/slice.ts";
import { gradesSlice } from "#slices/grades/slice.ts";
import { gradingSlice } from "#slices/grading/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { languageModelsSlice } from "#slices/language-models/slice.ts";
import { liveClassesSlice } from "#slices/live-classes/slice.ts";
import { ltiSlice } from "#slices/lti/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { moderationSlice } from "#slices/moderation/slice.ts";
import { notificationsSlice } from "#slices/notifications/slice.ts";
import { observersSlice } from "#slices/observers/slice.ts";
import { paperExamsSlice } from "#slices/paper-exams/slice.ts";
import { peerReviewsSlice } from "#slices/peer-reviews/slice.ts";
import { practiceSlice } from "#slices/practice/slice.ts";
import { predictionsSlice } from "#slices/predictions/slice.ts";
import { problemsSlice } from "#slices/problems/slice.ts";
import { progressSlice } from "#slices/progress/slice.ts";
import { questionBankSlice } from "#slices/question-bank/slice.ts";
import { quizzesSlice } from "#slices/quizzes/slice.ts";
import { recommendationsSlice } from "#slices/recommendations/slice.ts";
import { rostersSlice } from "#slices/rosters/slice.ts";
import { scormSlice } from "#slices/scorm/slice.ts";
import { searchSlice } from "#slices/search/slice.ts";
import { skillsSlice } from "#slices/skills/slice.ts";
import { slidesSlice } from "#slices/slides/slice.ts";
import { ssoSlice } from "#slices/sso/slice.ts";
import { surveysSlice } from "#slices/surveys/slice.ts";
import { systemSlice } from "#slices/system/slice.ts";
import { tutorSlice } from "#slices/tutor/slice.ts";
import { webhooksSlice } from "#slices/webhooks/slice.ts";
import { websitesSlice } from "#slices/websites/slice.ts";

const owners = [
  // Faculty sign-in returns the person's courses, but identity doesn't know courses.
  identitySlice({ coursesTaughtBy }),
  systemSlice,
  clusterSlice,
  coursesSlice,
  ssoSlice,
  observersSlice,
  activitiesSlice,
  gradingSlice,
  materialsSlice,
  assignmentsSlice,
  moderationSlice,
  peerReviewsSlice,
  forumSlice,
  gradesSlice,
  notificationsSlice,
  searchSlice,
  calendarSlice,
  progressSlice,
  languageModelsSlice,
  consentSlice,
  tutorSlice,
  questionBankSlice,
  quizzesSlice,
  surveysSlice,
  aiGradingSlice,
  slidesSlice,
  gamesSlice,
  predictionsSlice,
  skillsSlice,
  problemsSlice,
  paperExamsSlice,
  autogradersSlice,
  practiceSlice,
  recommendationsSlice,
  chatSlice,
  liveClassesSlice,
  ltiSlice,
  rostersSlice,
  webhooksSlice,
  scormSlice,
  courseImportSlice,
  websitesSlice,
  assistantsSlice,
] as const satisfies readonly Slice[];

export const slices = [
  ...owners,
  // It answers questions about the things of all other slices, without knowing them.
  accessExplanationsSlice(owners.flatMap((slice: Slice) => slice.things ?? [])),
] as const satisfies readonly Slice[];

/** The number of schema changes in this version of Lyceum. */
export const schemaKnown = migrationsOf(slices).length;
