/** What `lyceum doctor` says about the chat model in the settings. A model that an admin chose is tested on its page. */
import { createReadStream } from "node:fs";
import { text } from "node:stream/consumers";
import { systemClock } from "#base/clock.ts";
import type { ModelHost } from "#engines/language-models/host.ts";
import { type Completion, ModelFailure } from "#engines/language-models/port.ts";
import type { Finding } from "../finding.ts";
import { modelFilesIn, openModelHost } from "../open-models.ts";
import type { Config } from "../settings/config.ts";

/** A server may have to load its model first. */
const answerMsMax = 60_000;
const greeting: Completion = {
  system: "Be brief.",
  messages: [{ role: "user", text: "Hello" }],
  tokensMax: 1,
};

/** Checks the chat model. Problems are only warnings, because without a model the tutor can still quote the materials. */
export async function chatModelFindings(config: Config): Promise<Finding[]> {
  const { tutorUrl, modelFile, modelUrl } = config;
  const host = await openModelHost(config, systemClock, modelFilesIn(config, systemClock));
  try {
    if (tutorUrl !== null) return [await tutoringServerFinding(host)];
    if (modelFile !== null) return [await fileFinding(modelFile)];
    return modelUrl === null ? [] : [await serverFinding(host)];
  } finally {
    await host.close();
  }
}

async function tutoringServerFinding(host: ModelHost): Promise<Finding> {
  return (await host.find(AbortSignal.timeout(answerMsMax))) === null
    ? {
        level: "warn",
        message:
          "Can't use the tutoring server. Check that it's running, its certificate, tutor-url and tutor-token.",
      }
    : { level: "ok", message: "The tutoring server answers." };
}

/** Only checks the model file's first bytes. Loading a second copy of the model next to a running node could use up the memory. */
async function fileFinding(path: string): Promise<Finding> {
  const start = await text(createReadStream(path, { end: 3 })).catch(() => null);
  if (start === "GGUF") return { level: "ok", message: `The chat model ${path} is a GGUF file.` };
  const problem = start === null ? "can't be read" : "isn't a GGUF file";
  return { level: "warn", message: `${path} ${problem}. Check the setting model-file.` };
}

async function serverFinding(host: ModelHost): Promise<Finding> {
  const signal = AbortSignal.timeout(answerMsMax);
  try {
    await Array.fromAsync(host.complete(null, greeting, signal));
    return { level: "ok", message: "The chat model at model-url answers." };
  } catch (error) {
    const failure = signal.aborted ? new ModelFailure("slow") : error;
    if (!(failure instanceof ModelFailure)) throw error;
    const detail = failure.detail === "" ? "" : ` (${failure.detail})`;
    return {
      level: "warn",
      message: `${failure.message} Check the settings model-url and model-name${detail}.`,
    };
  }
}
