/** Copies and exports surveys with their questions, and never with responses. */
import { z } from "zod";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { descriptionField, pointsMax, questionsField, surveysMax } from "./schema.ts";
import { surveySubject } from "./surveys.ts";
import { type SurveysTables, surveysTables } from "./tables.ts";

const surveys = activityPartFor<SurveysTables>()({
  about: surveySubject,
  choice: "quizzes",
  table: "surveys",
  portable: {
    max: surveysMax,
    columns: rowSchema(surveysTables.surveys, {
      description: descriptionField,
      questions: questionsField,
    }).extend({
      due_at: reset(null),
      points_max_hundredths: z
        .int()
        .min(0)
        .max(100 * pointsMax),
    }),
    adapt: async (_step, row) => ({
      ...row,
      published: row.published && row.questions.length > 0,
      graded: row.points_max_hundredths > 0,
    }),
  },
});

export const surveysLife = courseLifeFor<SurveysTables>()({ parts: [surveys] });
