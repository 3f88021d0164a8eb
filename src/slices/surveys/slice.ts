/** Surveys: questions without right answers, with names or anonymous. */

import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import { answerSurvey } from "./answer-survey.ts";
import { surveysContributions } from "./contributions.ts";
import { surveysLife } from "./course-life.ts";
import { createSurvey } from "./create-survey.ts";
import { getSurvey } from "./get-survey.ts";
import { getSurveyResults } from "./get-survey-results.ts";
import { migrations } from "./migrations.ts";
import { surveySubject } from "./surveys.ts";
import { surveysTables } from "./tables.ts";
import { updateSurvey } from "./update-survey.ts";

export const surveysSlice = {
  name: "surveys",
  grpcService: "SurveysService",
  uses: ["identity", "courses", "activities"],
  summary: "Surveys, which can be anonymous and give points for taking part.",
  operations: [createSurvey, getSurvey, updateSurvey, answerSurvey, getSurveyResults],
  withinSections: [{ reason: "Questions and dates, without responses.", only: [getSurvey] }],
  migrations,
  tables: surveysTables,
  course: surveysLife,
  things: [activityThing(surveySubject)],
  contributes: surveysContributions,
} as const satisfies Slice;
