/** The nouns and limits of the language-models slice. */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";

export const requestRetentionMs = 30 * dayMs;
export const usageRetentionMs = 366 * dayMs;
export const waitSecondsMax = 120;
export const recordedLengthMax = 20_000;
/** Costs are stored in millionths, so that they add up exactly. */
export const million = 1_000_000;
/** Batches stop when this much of a budget is spent, so that the tutor still has the rest. */
export const batchShare = 0.8;

export const noModelReasonField = z
  .enum([
    "not_set_up",
    "school_refused",
    "student_refused",
    "limit_reached",
    "down",
    "untested",
    "failed_test",
  ])
  .meta({
    id: "NoChatModelReason",
    description: "Why there is no chat model. Anyone who refuses counts as `student_refused`.",
  });
export type NoModelReason = z.output<typeof noModelReasonField>;

export const serverKindField = z.enum(["chat", "search", "embedding", "transcription"]).meta({
  description: "A chat model, a web search, an embedding model, or a model that transcribes speech.",
});
export type ServerKind = z.output<typeof serverKindField>;

export const consentField = z.enum(["any", "school", "none"]).meta({
  description:
    "Which models may be used: any (also hosted ones and web search), only the school's own, or none.",
});
export type Consent = z.output<typeof consentField>;

const price = (what: string) =>
  z
    .number()
    .min(0)
    .max(10_000)
    .optional()
    .meta({
      description: `The price of ${what}. Default: 0 for the school's own server. For a hosted one, its list price, and if that's unknown, you must enter it.`,
    });

/** A server as an admin enters it. */
export const ServerInput = z.strictObject({
  kind: serverKindField,
  url: lineField(500, "The address of the API, such as http://localhost:11434/v1."),
  name: lineField(200, "The name of the model. For a search: searxng or brave."),
  apiKey: z
    .string()
    .max(2_000)
    .regex(/^[!-~]*$/, "Enter the key without spaces or special characters.")
    .optional()
    .meta({ description: "Leave out to keep the saved key, if the address is the same. Empty for no key." }),
  isHosted: z.boolean().optional().meta({
    description: "Whether an outside provider runs it. Default: yes, unless the address is private.",
  }),
  seesImages: z.boolean().default(true).meta({
    description:
      "Whether to send pictures of pages and students' photos, if the model's test shows that it sees. Hosted models only get photos with consent.",
  }),
  waitSeconds: z
    .int()
    .min(1)
    .max(waitSecondsMax)
    .optional()
    .meta({ description: "How long to wait for the first word. Default: 30 if hosted, otherwise 60." }),
  inputPrice: price("a million input tokens, or for transcription, of an hour of sound"),
  outputPrice: price("a million output tokens"),
  cachedPrice: z.number().min(0).max(10_000).optional().meta({
    description:
      "The price of a million input tokens from the provider's cache. Default: its list price, or else `inputPrice`.",
  }),
  contextTokens: z.int().min(2_048).max(10_000_000).optional().meta({
    description: "The model's context window, in tokens. Default: what its server or its provider says.",
  }),
});
export type ServerInput = z.output<typeof ServerInput>;

export const ModelServer = z
  .object({
    kind: serverKindField,
    url: z.string(),
    name: z.string(),
    hasKey: z.boolean(),
    isHosted: z.boolean(),
    seesImages: z.boolean(),
    waitSeconds: z.int(),
    inputPrice: z.number(),
    outputPrice: z.number(),
    cachedPrice: z.number().nullable(),
    contextTokens: z.int().nullable().meta({ description: "As the admin entered it." }),
  })
  .meta({ id: "ModelServer", description: "A saved server. Its key is never shown." });
export type ModelServer = z.output<typeof ModelServer>;

export const ModelWindow = z
  .object({ tokens: z.int(), source: z.enum(["admin", "server", "assumed"]) })
  .meta({ description: "The model's context window, and who said so." });

const answers = (who: string) =>
  z
    .int()
    .min(0)
    .max(million)
    .meta({ description: `Answers per day for each ${who}.` });
const budget = (who: string) =>
  z
    .number()
    .min(0)
    .max(1_000 * million)
    .meta({ description: `The monthly budget of ${who}.` });

export const ruleFields = {
  consent: consentField,
  keepsText: z
    .boolean()
    .meta({ description: "Whether admins can read the text that leaves the school. People are told." }),
  studentAnswers: answers("student"),
  courseAnswers: answers("course"),
  currency: z
    .string()
    .max(3)
    .regex(/^[A-Z]{3}$/, "Enter three capital letters, such as USD.")
    .meta({ description: "The currency of prices and budgets." }),
  studentBudget: budget("each student"),
  courseBudget: budget("each course"),
  schoolBudget: budget("the whole school"),
  addsStudentBudgets: z.boolean().meta({
    description:
      "Whether the students' budgets come on top of those of their courses and the school. If you set one of those without this field, it becomes a fixed limit.",
  }),
  sharesSchoolBudget: z.boolean().optional().meta({
    description:
      "Whether courses share the school's budget by their number of students, instead of each having `courseBudget`. Setting that without this field turns it off. It has no effect with `addsStudentBudgets`.",
  }),
  readsNewPages: z.boolean().optional().meta({
    description:
      "Whether the chat model writes down the pages with formulas of each PDF that is added to a course.",
  }),
  parallelCalls: z.int().min(1).max(256).meta({
    description:
      "How many calls the school's own model server works on at the same time. Others wait in a queue.",
  }),
};

export const ModelRules = z
  .object(ruleFields)
  .meta({ id: "ModelRules", description: "What the school allows." });
export type ModelRules = z.output<typeof ModelRules>;

export const defaultRules = {
  consent: "any",
  keepsText: false,
  studentAnswers: 100,
  courseAnswers: 5_000,
  currency: "USD",
  studentBudget: 2,
  courseBudget: 50,
  schoolBudget: 200,
  addsStudentBudgets: false,
  sharesSchoolBudget: true,
  readsNewPages: false,
  parallelCalls: 1,
} satisfies ModelRules;

/** What is recorded about a request that leaves the school. */
export const sentFields = {
  kind: serverKindField,
  host: z.string().max(500).meta({ description: "Where it went." }),
  name: z.string().max(200).meta({ description: "The model or search provider." }),
  purpose: z.string().max(100).meta({ description: "The feature that sent it." }),
  prompt: z.string().max(100).meta({ description: "The prompt file and its version." }),
  characters: z.int().min(0).meta({ description: "The length of the text." }),
  removed: z.int().min(0).meta({ description: "How many names and addresses were removed from it." }),
  text: z
    .string()
    .max(recordedLengthMax)
    .nullable()
    .meta({ description: "The text as it was sent, if the school keeps texts. Of a long one, the end." }),
};

export const testStateField = z
  .enum(["running", "paused", "canceled", "done"])
  .meta({ description: "A test is paused while the model doesn't answer, and continues automatically." });
export type TestState = z.output<typeof testStateField>;

export const trialOutcomeField = z
  .enum(["passed", "failed", "skipped"])
  .meta({ description: "A trial is skipped if the model failed one that it builds on." });
export type TrialOutcome = z.output<typeof trialOutcomeField>;

export const modelKindField = z
  .enum(["chat", "embedding", "reranker"])
  .meta({ description: "What the model is for." });
export type ModelKind = z.output<typeof modelKindField>;

export const modelNameField = lineField(
  300,
  "A name from `language-models.listModels`, or any GGUF file on the hub: owner/repository/file.gguf.",
);
