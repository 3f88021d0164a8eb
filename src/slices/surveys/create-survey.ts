import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, courseIdField, teachesCourse } from "#slices/courses/api.ts";
import { Survey, surveysMax, titleField } from "./schema.ts";
import { shownSurvey, surveysIn } from "./surveys.ts";
import { operation, type SurveyRow } from "./tables.ts";

/** Anonymity is chosen here for good, so it can't be switched off while a student is answering, or afterward. */
export const createSurvey = operation({
  name: "surveys.createSurvey",
  summary: "Creates a survey as a draft, without questions.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    isAnonymous: z.boolean().meta({ description: "This can't be changed later." }),
  }),
  output: Survey,
  policy: teachesCourse,
  refusals: { too_many_surveys: "failed_precondition" },
  async handle({ input: { courseId, title, isAnonymous }, actor, tx, now, newId }) {
    if ((await surveysIn(tx, [courseId])).length >= surveysMax)
      throw new Refusal("too_many_surveys", `A course can have at most ${surveysMax} surveys.`);
    const row: SurveyRow = {
      id: newId(),
      course_id: courseId,
      title,
      description: "",
      questions: [],
      anonymous: isAnonymous,
      points_hundredths: 0,
      published: false,
      ended_at: null,
      opens_at: null,
      closes_at: null,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx.insertInto("surveys").values(row).execute();
    return shownSurvey(row, now);
  },
});
