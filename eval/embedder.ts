/** The embedding model that a run measures with: the built-in one, a GGUF file or a server. */
import { dirname, join } from "node:path";
import { builtInModel, unknownModel } from "#engines/embedder/built-in.ts";
import { withCalibration } from "#engines/embedder/calibrated.ts";
import { openEmbedder } from "#engines/embedder/open.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import { usualPrefixes } from "#engines/embedder/prefixes.ts";
import { embeddingsUrl } from "#engines/language-models/addresses.ts";
import { BadInput } from "./inputs.ts";
import { withVectorCache } from "./vector-cache.ts";

export interface EmbeddingOptions {
  readonly embeddingUrl?: string;
  readonly embeddingModel?: string;
  /** The file in which vectors are kept between runs. */
  readonly cache: string;
}

/** Another model than the built-in one is calibrated, as in a school. */
export function embedderToMeasure(
  options: EmbeddingOptions,
  resolvePath: (typed: string) => string,
): Embedder {
  const { embeddingUrl, embeddingModel, cache } = options;
  const usage = { ...unknownModel, ...usualPrefixes(embeddingModel ?? "") };
  const calibrations = join(dirname(cache), "calibrations");
  if (embeddingUrl !== undefined) {
    const url = embeddingsUrl(embeddingUrl) ?? embeddingUrl;
    const server = {
      ...usage,
      url,
      model: embeddingModel ?? "default",
      key: process.env.EMBEDDING_KEY ?? null,
    };
    // No vectors are kept, because the next run may find another model behind the same address and name.
    return withCalibration(openEmbedder(server), calibrations);
  }
  if (embeddingModel === undefined) return withVectorCache(openEmbedder(builtInModel), cache);
  const file = { ...usage, path: resolvePath(embeddingModel), sha256: null };
  return withCalibration(withVectorCache(openEmbedder(file), cache), calibrations);
}

/** Waits until the model is calibrated. Throws `BadInput` if it doesn't work. */
export async function requireWorking(embedder: Embedder): Promise<void> {
  if ((await embedder.embed(["Does it work?"], "index")) === null)
    throw new BadInput((await embedder.status()).problem ?? "The embedding model failed.");
}
