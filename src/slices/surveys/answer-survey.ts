import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { surveyFacts } from "./contributions.ts";
import { answersSurvey, surveyRows } from "./policy.ts";
import { addBallot } from "./responses.ts";
import {
  answerLengthMax,
  optionsMax,
  questionsMax,
  responseLengthMax,
  type SurveyQuestion,
  surveyIdField,
} from "./schema.ts";
import { surveyFor } from "./surveys.ts";
import { operation } from "./tables.ts";

/** Its output and refusals are stored with the student's id, so they never quote an answer. */
export const answerSurvey = operation({
  name: "surveys.answerSurvey",
  summary: "Submits your answers to a survey. You can't change them afterward.",
  kind: "command",
  audience: "none",
  queue: "surveys",
  isPrivate: true,
  anonymousFields: ["answers"],
  input: z.strictObject({
    surveyId: surveyIdField,
    version: versionField("the survey"),
    answers: z
      .array(
        z.strictObject({
          values: z.array(z.string().trim().max(answerLengthMax)).max(optionsMax).default([]),
        }),
      )
      .max(questionsMax)
      .meta({
        description:
          "For each question: the texts of the chosen options, or the written answer. No values skips it.",
      }),
  }),
  output: z.object({}),
  policy: answersSurvey,
  refusals: { stale_version: "conflict", already_answered: "conflict", not_open: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, slices } = context;
    const { row } = context.found;
    const { state, hasAnswered, isAnonymous } = await surveyFor(
      { database: tx, actor, now, slices },
      context.found,
    );
    if (hasAnswered) throw new Refusal("already_answered", "You've already answered this survey.");
    if (state !== "open") throw new Refusal("not_open", "This survey isn't open.");
    await surveyRows.requireVersion(tx, row, input.version);
    const answers = input.answers.map(({ values }) => [...new Set(values)].filter((value) => value !== ""));
    requireFit(row.questions, answers);
    await tx
      .insertInto("survey_participants")
      .values({
        survey_id: row.id,
        student_id: personOf(actor).personId,
        answers: isAnonymous ? null : answers,
      })
      .execute();
    await recordFacts(tx, surveyFacts, row.id, [personOf(actor).personId]);
    if (isAnonymous) await addBallot(context, row, answers);
    return {};
  },
});

function requireFit(questions: readonly SurveyQuestion[], given: readonly string[][]): void {
  const fits = ({ type, options }: SurveyQuestion, values: readonly string[] = []) =>
    (type === "multiple_choice" || values.length <= 1) &&
    (type === "text" || values.every((value) => options.includes(value)));
  if (given.length !== questions.length || !questions.every((question, at) => fits(question, given[at])))
    throw invalidField("answers", "These answers don't fit the survey's questions.");
  const { length } = given.flat().join("");
  if (length === 0) throw invalidField("answers", "Answer at least one question.");
  if (length > responseLengthMax)
    throw invalidField("answers", `Your answers can have at most ${responseLengthMax} characters in all.`);
}
