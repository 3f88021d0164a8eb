import { z } from "zod";
import { courseTimeZone, isLimited, studies, teaches } from "#slices/courses/api.ts";
import { seesSurvey } from "./policy.ts";
import { countResponses, resultsState } from "./responses.ts";
import { Survey, SurveyQuestion, surveyIdField } from "./schema.ts";
import { surveyFor } from "./surveys.ts";
import { operation } from "./tables.ts";

/** For a student, it reads nothing that changes when a classmate responds. */
export const getSurvey = operation({
  name: "surveys.getSurvey",
  summary: "Returns a survey with its questions, and for staff the number of responses.",
  kind: "read",
  input: z.strictObject({ surveyId: surveyIdField }),
  output: Survey.extend({
    description: z.string(),
    isStudent: z.boolean().meta({ description: "Whether you take the course." }),
    timeZone: z.string().meta({ description: "The course's." }),
    questions: z.array(SurveyQuestion).meta({ description: "Students only get them while it's open." }),
    progress: z
      .object({ answerCount: z.int(), results: z.enum(["shown", "sealed", "not_enough"]) })
      .nullable()
      .meta({
        description:
          "Only for staff of the whole course. Anonymous results are sealed until the survey has ended.",
      }),
  }),
  policy: seesSurvey,
  async handle({ found, db, actor, now, slices }) {
    const { row, access, courseId } = found;
    const survey = await surveyFor({ database: db, actor, now, slices }, found);
    const answerCount = teaches(access) && !isLimited(access) ? await countResponses(db, row) : null;
    return {
      ...survey,
      description: row.description,
      isStudent: studies(access),
      timeZone: await courseTimeZone(db, courseId),
      questions: teaches(access) || survey.state === "open" ? row.questions : [],
      progress: answerCount === null ? null : { answerCount, results: resultsState(row, answerCount) },
    };
  },
});
