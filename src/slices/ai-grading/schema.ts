/** The API's types for grading with AI, and its limits. */
import { z } from "zod";
import { idField, versionField } from "#slices/courses/api.ts";
import { noModelReasonField } from "#slices/language-models/api.ts";
import { Concern, Grade, GradeDetails } from "./grader/task.ts";

export const notesLengthMax = 4_000;
/** Answers that one command grades. Each can count for a whole group. */
export const answersPerCallMax = 10;

export const taskIdField = idField("the task");
export const answerIdField = idField("the submission, or the answer in a quiz or on paper");
export const runIdField = idField("the run that made the proposal you saw");

export const SeenAnswer = z
  .strictObject({ answerId: answerIdField, version: versionField("the answer") })
  .meta({ id: "SeenAnswer" });

export const BatchOutcome = z
  .object({
    done: z.int(),
    skipped: z.array(z.string()).meta({ description: "The answers that were left as they are." }),
  })
  .meta({ id: "GradingBatchOutcome" });

export const StepName = z
  .enum(["prepare", "calibrate", "propose", "mistakes", "similarity"])
  .meta({ id: "GradingStep", description: "What to do with the answers." });
export type StepName = z.output<typeof StepName>;

export const StepProblem = z
  .enum([...noModelReasonField.options, "not_calibrated", "failed", "canceled"])
  .meta({ id: "GradingStepProblem" });
export type StepProblem = z.output<typeof StepProblem>;

export const GradeSource = z.enum(["chat_model", "neighbors", "group"]).meta({ id: "ProposalSource" });
export type GradeSource = z.output<typeof GradeSource>;

export const modelField = z
  .string()
  .nullable()
  .meta({ description: "The name of the chat model, if one was used." });

const levelFields = { criterionId: z.string(), levelId: z.string() };

export const DecidedGrade = z
  .object({
    points: z.number().meta({ description: "Before any late deduction." }),
    levels: z.array(z.object({ ...levelFields, note: z.string() })),
    feedback: z.string(),
    details: GradeDetails.optional(),
  })
  .meta({ id: "DecidedGrade" });

export const ProposedGrade = Grade.meta({ id: "ProposedGrade" });

export const CriterionReason = z
  .object({
    ...levelFields,
    /** Copied from the visible text by code. Only the lowest level can do without. */
    evidence: z.array(z.string()).meta({ description: "Exact quotes from the text." }),
    reason: z.string(),
    votes: z.int().meta({ description: "How many runs chose this level." }),
  })
  .meta({ id: "CriterionReason" });
export type CriterionReason = z.output<typeof CriterionReason>;

export const AnswerLine = z
  .object({
    answerId: z.string(),
    version: z.int(),
    label: z.string().meta({ description: "The student's name or pseudonym." }),
    state: z.enum(["unread", "open", "outdated", "flagged", "proposed", "graded"]).meta({
      id: "AnswerLineState",
      description: "Only `proposed` answers can be accepted together. `flagged` ones need a person.",
    }),
    concerns: z.array(Concern.meta({ id: "GradingConcern" })),
    points: z.number().nullable(),
    proposedPoints: z.number().nullable(),
    runId: z.string().nullable().meta({ description: "Null unless there is a current proposal." }),
    model: z.string().nullable().meta({ description: "The chat model that made the proposal, if one did." }),
  })
  .meta({ id: "AnswerLine" });
export type AnswerLine = z.output<typeof AnswerLine>;

export const Trial = z
  .object({
    runId: z.string(),
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
    model: modelField,
    tried: z.int().meta({ description: "How many graded answers were tried." }),
    count: z.int().meta({ description: "How many of them got a proposal. The figures are about these." }),
    kappa: z.number().nullable().meta({ description: "Cohen's kappa with quadratic weights." }),
    exact: z.number().nullable().meta({ description: "The share with the same points, from 0 to 1." }),
    meanDifference: z.number().nullable().meta({ description: "Proposed minus given points." }),
    error: z.number().nullable().meta({ description: "The mean absolute difference in points." }),
    matched: z.int().meta({ description: "How many proposals had the same points." }),
    verdict: z.enum(["passed", "failed", "unclear"]).meta({
      id: "GradingTrialVerdict",
      description: "Grades are only proposed after a trial has passed.",
    }),
  })
  .meta({ id: "GradingTrial" });
export type Trial = z.output<typeof Trial>;
