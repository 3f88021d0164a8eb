/** Chooses a node's embedding model: the one that an admin has picked, or else the one in the node's settings. */
import { basename, resolve } from "node:path";
import type { Clock } from "#base/clock.ts";
import { builtInModel, unknownModel } from "#engines/embedder/built-in.ts";
import { withCalibration } from "#engines/embedder/calibrated.ts";
import { type EmbedderOptions, openEmbedder } from "#engines/embedder/open.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { usualPrefixes } from "#engines/embedder/prefixes.ts";
import type { ModelSource } from "#engines/embedder/source.ts";
import { switchingEmbedder } from "#engines/embedder/switching.ts";
import type { LocalModelFiles } from "#engines/model-files/port.ts";
import type { Store } from "#engines/store/port.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import { chosenEmbedding } from "#slices/language-models/api.ts";
import type { Finding } from "./finding.ts";
import type { Config } from "./settings/config.ts";
import { dataPathsOf } from "./settings/data-paths.ts";

interface Dependencies extends EmbedderOptions {
  readonly clock: Clock;
  readonly store: Store;
  readonly tokens: TokenSealer;
  readonly modelFiles: LocalModelFiles;
}

/** The embedder of a running node. With the setting `off`, there is none, whatever an admin chooses. */
export function openSchoolEmbedder(config: Config, dependencies: Dependencies): Embedder {
  const { store, tokens, modelFiles, ...options } = dependencies;
  if (config.embeddingModel === "off") return noEmbedder;
  const choice = (source: ModelSource) => ({
    key: JSON.stringify(source),
    open: () => openCalibrated(source, config, options),
  });
  return switchingEmbedder(async () => {
    const { value: chosen } = await store.read((database) => chosenEmbedding(database, tokens));
    if (chosen === null) return { key: "settings", open: () => embedderInSettings(config, options) };
    if ("url" in chosen) return choice({ ...unknownModel, ...usualPrefixes(chosen.model), ...chosen });
    const path = modelFiles.pathOf(chosen.sha256);
    if (path === null) return { key: "downloading", open: () => noEmbedder };
    return choice({
      ...unknownModel,
      ...usualPrefixes(chosen.fileName),
      path,
      sha256: null,
      name: chosen.title,
    });
  }, options.clock);
}

/** Tries the model in the settings, for `lyceum doctor`. */
export async function embedderFinding(config: Config): Promise<Finding> {
  const source = sourceInSettings(config);
  // Not calibrated, because that would write to the data folder.
  const embedder = source === null ? noEmbedder : openEmbedder(source, { threads: config.embeddingThreads });
  await embedder.embed(["Does it work?"], "index");
  const { model, problem } = await embedder.status();
  await embedder.close();
  if (problem !== null) return { level: "warn", message: `Search only finds words, not meaning. ${problem}` };
  const state = model === null ? "is turned off, so search only finds words" : `${model} works`;
  return { level: "ok", message: `The embedding model ${state}.` };
}

function embedderInSettings(config: Config, options: EmbedderOptions): Embedder {
  const source = sourceInSettings(config);
  if (source === null) return noEmbedder;
  const isBuiltIn = "path" in source && source.path === builtInModel.path;
  return isBuiltIn || config.embeddingGate !== null
    ? openEmbedder(source, { ...options, threads: config.embeddingThreads })
    : openCalibrated(source, config, options);
}

function openCalibrated(source: ModelSource, config: Config, options: EmbedderOptions): Embedder {
  const embedder = openEmbedder(source, { ...options, threads: config.embeddingThreads });
  return withCalibration(embedder, dataPathsOf(config).calibrations);
}

function sourceInSettings(config: Config): ModelSource | null {
  const { embeddingModel: model, embeddingUrl: url, embeddingGate: gate } = config;
  if (model === "off") return null;
  const name = url === null ? basename(model) : (config.embeddingName ?? "default");
  const usual = usualPrefixes(name);
  const usage = {
    questionPrefix: config.embeddingQuestionPrefix ?? usual.questionPrefix,
    passagePrefix: config.embeddingPassagePrefix ?? usual.passagePrefix,
    ...(gate !== null && { gate: { closest: gate[0], answer: gate[1] } }),
  };
  if (url !== null) return { ...unknownModel, ...usage, url, model: name, key: null };
  if (model === "built-in") return { ...builtInModel, ...usage };
  return { ...unknownModel, ...usage, path: resolve(model), sha256: null };
}
