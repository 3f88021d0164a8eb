/** Surveys: questions without right answers, with names or anonymous. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityPartFor, activityThing } from "#slices/activities/api.ts";
import { answerSurvey } from "./answer-survey.ts";
import { surveysContributions } from "./contributions.ts";
import { createSurvey } from "./create-survey.ts";
import { deleteSurvey, dropResponsesJob } from "./delete-survey.ts";
import { getSurvey } from "./get-survey.ts";
import { getSurveyResults } from "./get-survey-results.ts";
import { listSurveys } from "./list-surveys.ts";
import { migrations } from "./migrations.ts";
import { surveySubject } from "./surveys.ts";
import type { SurveysTables } from "./tables.ts";
import { surveysTables } from "./tables.ts";
import { updateSurvey } from "./update-survey.ts";

export const surveysSlice = {
  name: "surveys",
  grpcService: "SurveysService",
  uses: ["identity", "courses", "activities"],
  summary: "Surveys, which can be anonymous and give points for taking part.",
  operations: [
    createSurvey,
    listSurveys,
    getSurvey,
    updateSurvey,
    deleteSurvey,
    answerSurvey,
    getSurveyResults,
  ],
  withinSections: [{ reason: "Questions and dates, without responses.", only: [listSurveys, getSurvey] }],
  migrations,
  tables: surveysTables,
  course: courseLifeFor<SurveysTables>()({
    parts: [activityPartFor<SurveysTables>()({ about: surveySubject, choice: "quizzes", table: "surveys" })],
  }),
  things: [activityThing(surveySubject)],
  jobs: [dropResponsesJob],
  contributes: surveysContributions,
} as const satisfies Slice;
