import { resolve } from "node:path";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { type EmbedderOptions, openEmbedder } from "#engines/embedder/open.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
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
