/** "Test this model": runs the pending trials one after the other. Each result counts as soon as it's saved. */
import type { Kysely } from "kysely";
import { z } from "zod";
import type { Complete, FailureKind } from "#engines/language-models/port.ts";
import { type AnyNodeRun, lanes } from "#kernel/declare/job.ts";
import { rulesOf } from "../rules/rules.ts";
import type { TestState } from "../schema.ts";
import { aboutTestedModel, chatServerOf, completeOn, type Server, serverInUse } from "../servers/servers.ts";
import { job, type LanguageModelsTables, type ModelTrialsTable } from "../tables.ts";
import { isHopeless, isPending, modelKey, saveResult, trialResults } from "./results.ts";
import { TestedModel, TestPaused } from "./tested-model.ts";
import { allTrials, runTrial, type Trial } from "./trial.ts";

type Input = { readonly testId: string };
type Result = Pick<ModelTrialsTable, keyof ModelTrialsTable>;
type Ending = { readonly state: TestState; readonly failure: FailureKind | null; readonly detail: string };
type Finding = Result | { readonly model: string; readonly contextTokens: number | null };
type Run = AnyNodeRun<LanguageModelsTables, Input, Finding>;

const mistakeLengthMax = 300;
const ended = (state: TestState): Ending => ({ state, failure: null, detail: "" });

/** The admin has chosen another model, or started the test again. */
class Superseded extends Error {
  override readonly name = "Superseded";
}

export const testJob = job<Input, Ending, Finding>({
  name: "language-models.testModel",
  title: "Test the chat model",
  where: "anyNode",
  lane: lanes.inference,
  attemptsMax: 2,
  inputSchema: z.object({ testId: z.string() }),
  async run(run) {
    try {
      await runTrials(run);
      return ended("done");
    } catch (error) {
      if (error instanceof Superseded) return ended("paused");
      if (!(error instanceof TestPaused)) throw error;
      return { state: "paused", failure: error.failure.kind, detail: error.failure.detail };
    }
  },
  async save({ tx, input, chunk }) {
    if ((await testedKey(tx, input)) !== chunk.model) return;
    if ("ability" in chunk) return saveResult(tx, chunk);
    await tx
      .updateTable("language_model_tests")
      .set({ context_tokens: chunk.contextTokens })
      .where("model", "=", chunk.model)
      .execute();
  },
  finish: ({ tx, now, input, result }) => endTest(tx, input, { ...result, ended_at: now }),
  fail: ({ tx, now, input, isCanceled }) =>
    endTest(tx, input, { ...ended(isCanceled ? "canceled" : "paused"), ended_at: now }),
});

async function runTrials(run: Run): Promise<void> {
  const server = await modelToTest(run);
  const model = modelKey(server);
  const results = new Map(await run.read((db) => trialResults(db, model)));
  const trials = allTrials(run.services.slices);
  let tested: TestedModel | null = null;
  for (const [index, trial] of trials.entries()) {
    if (!isPending(trial, results)) continue;
    const progress = (cases: number) =>
      run.progress(
        (index + cases / trial.cases.length) / trials.length,
        `${trial.title}: case ${cases + 1} of ${trial.cases.length}`,
      );
    const skipped = { outcome: "skipped", tried: 0, duration_ms: 0 } as const;
    let result: Result = { model, ability: trial.ability, version: trial.version, ...skipped, mistakes: [] };
    if (!isHopeless(trial, results)) {
      tested ??= await openModel(run, server);
      result = { ...result, ...(await measure(run, { trial, tested, progress })) };
    }
    await run.save(result);
    results.set(trial.ability, result);
  }
}

/** Trials only send fixed texts, so they need no consent or redaction. They wait behind students, like any job. */
async function openModel(run: Run, server: Server): Promise<TestedModel> {
  const { read, services, signal, progress } = run;
  const models = services.languageModels;
  const queued = completeOn(models, server, { id: "test", isBatch: true, rules: await read(rulesOf) });
  const complete: Complete = (completion, own) => {
    models.forgetFailures(chatServerOf(server));
    return queued(completion, own);
  };
  progress(0, "Starting the model");
  await new TestedModel(complete, aboutTestedModel(server, null)).greet(signal);
  const contextTokens = await models.host.window(chatServerOf(server), signal);
  await run.save({ model: modelKey(server), contextTokens });
  return new TestedModel(complete, aboutTestedModel(server, contextTokens));
}

async function measure(
  run: Run,
  { trial, tested, progress }: { trial: Trial; tested: TestedModel; progress: (cases: number) => void },
): Promise<Pick<Result, "outcome" | "tried" | "mistakes" | "duration_ms">> {
  const { signal, services } = run;
  const before = tested.workedMs;
  let cases = 0;
  const check: Trial["check"] = async (each, context) => {
    await modelToTest(run);
    progress(cases++);
    return trial.check(each, context).finally(() => tested.requireNoOutage(signal));
  };
  const { passed, tried, mistakes } = await runTrial(
    { ...trial, check },
    { chat: tested.chat, embedder: services.embedder, signal },
  );
  return {
    outcome: passed ? "passed" : "failed",
    tried,
    mistakes: mistakes.map((mistake) => mistake.slice(0, mistakeLengthMax)),
    duration_ms: Math.round(tested.workedMs - before),
  };
}

/** Throws `Superseded` unless this is still the current test of the school's model. */
function modelToTest({ read, services, input }: Run): Promise<Server> {
  return read(async (db) => {
    const server = await serverInUse(db, services, "chat");
    if (server === null || modelKey(server) !== (await testedKey(db, input))) throw new Superseded();
    return server;
  });
}

async function testedKey(db: Kysely<LanguageModelsTables>, { testId }: Input): Promise<string | undefined> {
  return (
    await db.selectFrom("language_model_tests").select("model").where("id", "=", testId).executeTakeFirst()
  )?.model;
}

async function endTest(
  tx: Kysely<LanguageModelsTables>,
  { testId }: Input,
  end: Ending & { ended_at: number },
) {
  await tx.updateTable("language_model_tests").set(end).where("id", "=", testId).execute();
}
