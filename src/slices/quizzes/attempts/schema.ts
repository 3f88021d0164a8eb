/** The API's types and limits for attempts. Outputs are parsed with these, so what isn't listed can't leak. */
import { z } from "zod";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";
import { ItemResponse, ItemScore, ItemSolution, ShownItem } from "#slices/question-bank/api.ts";
import { passwordLengthMax, QuizSettings } from "../quiz/settings-schema.ts";

export const answerFileBytesMax = 100 * 1024 ** 2;

export const attemptIdField = idField("the attempt");
export const positionField = z
  .int()
  .min(0)
  .meta({ description: "The question's place in the attempt, from 0." });
export const tabField = z
  .string()
  .max(40)
  .default("")
  .meta({ description: "Any name that tells the tabs of one session apart. Programs can leave it out." });
export const passwordField = z
  .string()
  .max(passwordLengthMax)
  .default("")
  .meta({ description: "The quiz's password, if it has one." });
export const certaintyField = z
  .int()
  .min(1)
  .max(3)
  .nullable()
  .meta({ description: "How sure you are, from 1 to 3. Null counts as 1." });
export const nowField = z.int().meta({ description: "The server's time, in milliseconds UTC." });
export const endsAtField = z
  .int()
  .nullable()
  .meta({ description: "When the time is up, in milliseconds UTC. Null for never." });

/** Names an attempt and the tab that works on it. */
export const heldFields = { attemptId: attemptIdField, tab: tabField };

export const Scoring = QuizSettings.pick({
  feedback: true,
  triesMax: true,
  tryPenaltyPercent: true,
  asksCertainty: true,
  shuffleOptions: true,
}).meta({ id: "AttemptScoring" });
export type Scoring = z.output<typeof Scoring>;

export const AnswerFile = z
  .object({ fileId: z.string(), file: FileReference.pick({ fileName: true, bytes: true }) })
  .meta({ id: "QuizAnswerFile" });

export const AnswerResult = z
  .object({
    response: ItemResponse.nullable().meta({ description: "The answer that was scored." }),
    score: ItemScore.nullable().meta({ description: "By the key. Null if nothing was answered." }),
    points: z.number().nullable().meta({ description: "Null until a person has graded it." }),
    triesUsed: z.int(),
    triesLeft: z.int().meta({ description: "At 0, the answer can't be changed." }),
    hint: z.string(),
    solution: ItemSolution.nullable().meta({
      description: "Null unless the quiz shows correct answers now.",
    }),
  })
  .meta({ id: "QuizAnswerResult" });
export type AnswerResult = z.output<typeof AnswerResult>;

export const Question = z
  .object({
    position: positionField,
    part: z
      .object({ title: z.string(), instructions: z.string() })
      .nullable()
      .meta({ description: "The part that starts with this question." }),
    item: ShownItem,
    isGradedByHand: z.boolean(),
    pointsMax: z.number(),
  })
  .meta({ id: "QuizQuestion" });
export type Question = z.output<typeof Question>;

export const AnsweredQuestion = Question.extend({
  response: ItemResponse.nullable(),
  certainty: certaintyField,
  isFlagged: z.boolean(),
  sequence: z.int().meta({ description: "The next change needs a higher one." }),
  savedAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
  files: z.array(AnswerFile),
  result: AnswerResult.nullable().meta({ description: "Null until it's checked or submitted." }),
}).meta({ id: "AnsweredQuestion" });
export type AnsweredQuestion = z.output<typeof AnsweredQuestion>;

export const AttemptSummary = z
  .object({
    attemptId: attemptIdField,
    number: z.int(),
    startedAt: z.int().meta({ description: "Milliseconds UTC." }),
    submittedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null while it's open." }),
    ranOutOfTime: z.boolean(),
    showsGrade: z.boolean(),
    points: z
      .number()
      .nullable()
      .meta({ description: "Null while the grade is hidden, or waits for a person." }),
    pointsMax: z.number(),
  })
  .meta({ id: "AttemptSummary" });
export type AttemptSummary = z.output<typeof AttemptSummary>;

export const ExamMessage = z
  .object({
    at: z.int().meta({ description: "Milliseconds UTC." }),
    text: z.string().meta({ description: "In Markdown." }),
    isReply: z.boolean().default(false).meta({ description: "Whether it answers your own question." }),
    isForSomeSections: z
      .boolean()
      .default(false)
      .meta({ description: "For staff: whether a limited assistant sent it to their sections." }),
  })
  .meta({ id: "ExamMessage" });
