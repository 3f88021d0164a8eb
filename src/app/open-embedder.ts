import { resolve } from "node:path";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { type EmbedderOptions, openEmbedder } from "#engines/embedder/open.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import type { Finding } from "./finding.ts";
import type { Config } from "./settings/config.ts";

/** Enough for a passage in any language. */
const tokensMax = 512;

/** The embedding model that the settings name. */
export function embedderOf(config: Config, options: EmbedderOptions = {}): Embedder {
  const { embeddingModel, embeddingGate } = config;
  if (embeddingModel === "off") return noEmbedder;
  const own = { path: resolve(embeddingModel), sha256: null, tokensMax, isEnglishOnly: false };
  const file = {
    ...(embeddingModel === "built-in" ? builtInModel : own),
    questionPrefix: config.embeddingQuestionPrefix ?? "",
    passagePrefix: config.embeddingPassagePrefix ?? "",
    gate:
      embeddingGate === null ? builtInModel.gate : { closest: embeddingGate[0], answer: embeddingGate[1] },
  };
  return openEmbedder(file, { ...options, threads: config.embeddingThreads });
}

/** Tries the model, for `lyceum doctor`. */
export async function embedderFinding(config: Config): Promise<Finding> {
  const embedder = embedderOf(config);
  await embedder.embed(["Does it work?"], "index");
  const { model, problem } = await embedder.status();
  await embedder.close();
  if (problem !== null) return { level: "warn", message: `Search only finds words, not meaning. ${problem}` };
  const state = model === null ? "is turned off, so search only finds words" : `${model} works`;
  return { level: "ok", message: `The embedding model ${state}.` };
}
