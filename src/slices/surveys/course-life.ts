/** Copies and exports surveys with their questions, and never with responses. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { descriptionField, questionsField, surveysMax } from "./schema.ts";
import { surveySubject } from "./surveys.ts";
import { type SurveysTables, surveysTables } from "./tables.ts";

const surveys = activityPartFor<SurveysTables>()({
  about: surveySubject,
  choice: "quizzes",
  table: "surveys",
  portable: {
    max: surveysMax,
    columns: rowSchema(surveysTables.surveys, { description: descriptionField, questions: questionsField }),
    adapt: async (_step, row) => (row.questions.length > 0 ? row : { ...row, published: false }),
  },
});

export const surveysLife = courseLifeFor<SurveysTables>()({ parts: [surveys] });
