import { z } from "zod";
import { failureKinds, ModelFailure } from "#engines/language-models/port.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { seesModels } from "../policy.ts";
import { ModelWindow, type TrialOutcome, testStateField, trialOutcomeField } from "../schema.ts";
import { chatModelInUse, windowOf } from "../servers/servers.ts";
import { operation } from "../tables.ts";
import { isPending, modelKey, type Results, trialResults } from "./results.ts";
import { testJob } from "./test-job.ts";
import { latestTest } from "./tests.ts";
import { allTrials, type Trial } from "./trial.ts";

const TrialReport = z
  .object({
    ability: z.string(),
    title: serverText,
    outcome: trialOutcomeField
      .nullable()
      .meta({ description: "Null until it's tried. Only `passed` switches it on." }),
    isPending: z.boolean().meta({ description: "Whether it still has to be tried, or tried again." }),
    quality: z.string().meta({ description: "The result in plain words." }),
    tried: z.int().meta({ description: "The number of cases. A trial stops once its outcome is certain." }),
    mistakes: z.array(serverText).meta({ description: "What went wrong, for each case that did." }),
    seconds: z.number().meta({ description: "The model's average time for a case." }),
  })
  .meta({ id: "TrialReport", description: "How the model did at one task." });

/** Results appear one by one while the test runs. */
export const getTest = operation({
  name: "language-models.getTest",
  summary: "Shows what the school's chat model passed in its test, and how long it needs.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    model: z.string().nullable().meta({ description: "Null if the school has no chat model." }),
    state: testStateField.nullable().meta({ description: "Null until a test has started." }),
    endedAt: z.int().nullable().meta({ description: "In milliseconds UTC." }),
    failure: z
      .object({ kind: z.enum(failureKinds), message: serverText, detail: z.string() })
      .nullable()
      .meta({ description: "Why the test is paused, and what the server said." }),
    job: jobField,
    window: ModelWindow.nullable(),
    trials: z.array(TrialReport),
  }),
  policy: seesModels,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ db, slices, facts: defaultModel }) {
    const chat = await chatModelInUse(db, defaultModel);
    if (chat === null)
      return { model: null, state: null, endedAt: null, failure: null, job: null, window: null, trials: [] };
    const test = await latestTest(db, chat);
    const results = await trialResults(db, modelKey(chat));
    const failure = test?.failure ? new ModelFailure(test.failure, test.detail) : null;
    return {
      model: chat.name,
      state: test?.state ?? null,
      endedAt: test?.ended_at ?? null,
      failure: failure && { kind: failure.kind, message: failure.message, detail: failure.detail },
      job: test?.state === "running" ? await jobAbout(db, [testJob], test.id) : null,
      window: windowOf(chat, test?.context_tokens ?? null),
      trials: allTrials(slices).map((trial) => report(trial, results)),
    };
  },
});

function report(trial: Trial, results: Results): z.output<typeof TrialReport> {
  const { outcome = null, tried = 0, mistakes = [], duration_ms = 0 } = results.get(trial.ability) ?? {};
  return {
    ability: trial.ability,
    title: trial.title,
    outcome,
    isPending: isPending(trial, results),
    quality: qualityText(outcome, tried, mistakes.length),
    tried,
    mistakes,
    seconds: Math.round(duration_ms / Math.max(1, tried) / 100) / 10,
  };
}

function qualityText(outcome: TrialOutcome | null, tried: number, wrong: number): string {
  if (outcome === null) return "Not tested yet";
  if (outcome === "skipped") return "Skipped, because it failed an easier task";
  const verdict = outcome === "failed" ? "Not good enough" : wrong === 0 ? "Good" : "Good enough";
  return `${verdict}: ${tried - wrong} of ${tried} right`;
}
