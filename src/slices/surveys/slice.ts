/** Surveys: questions without right answers, with names or anonymous. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { answerSurvey } from "./answer-survey.ts";
import { surveysContributions, surveyThing } from "./contributions.ts";
import { surveysLife } from "./course-life.ts";
import { createSurvey } from "./create-survey.ts";
import { deleteSurvey, dropResponsesJob } from "./delete-survey.ts";
import { getSurvey } from "./get-survey.ts";
import { getSurveyResults } from "./get-survey-results.ts";
import { listSurveys } from "./list-surveys.ts";
import { surveys } from "./migrations/0001-surveys.ts";
import { type SurveysTables, surveysTables } from "./tables.ts";
import { updateSurvey } from "./update-survey.ts";

export const surveysSlice = {
  name: "surveys",
  grpcService: "SurveysService",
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
  migrations: [surveys],
  tables: surveysTables,
  course: surveysLife,
  person: personLifeFor<SurveysTables>()({
    tables: {
      surveys: { key: ["id"], authored: ["updated_by"] },
      survey_participants: {
        key: ["survey_id", "student_id"],
        theirs: ["student_id"],
        shown: "Surveys answered",
      },
      survey_ballots: "nobody",
    },
  }),
  things: [surveyThing],
  jobs: [dropResponsesJob],
  contributes: surveysContributions,
} as const satisfies Slice;
