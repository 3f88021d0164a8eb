/** Chooses where a node's language model work runs. */
import { basename } from "node:path";
import type { Clock } from "#base/clock.ts";
import { localHost, type ModelHost } from "#engines/language-models/host.ts";
import { createModels, type Models } from "#engines/language-models/models.ts";
import { openModelFiles } from "#engines/model-files/open.ts";
import type { LocalModelFiles } from "#engines/model-files/port.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Config } from "./settings/config.ts";
import { dataPathsOf } from "./settings/data-paths.ts";

/** The model files in the data folder. `graceMs` is for a machine that several nodes share. */
export function modelFilesIn(config: Config, clock: Clock, graceMs = 0): LocalModelFiles {
  const { modelHub: hub, modelFolder: sourceFolder, nodeName: name } = config;
  return openModelFiles({ clock, folder: dataPathsOf(config).models, hub, sourceFolder, name, graceMs });
}

/** The tutoring server if there is one, otherwise this process. */
export async function openModelHost(
  config: Config,
  clock: Clock,
  files: LocalModelFiles,
): Promise<ModelHost> {
  const { tutorUrl: url, tutorToken: token } = config;
  if (url === null || token === null) return localHost({ ...config, clock, files });
  return (await import("#engines/language-models/remote/client.ts")).remoteHost({ url, token });
}

/** The kernel's service on top of a host. */
export function modelsOn(
  host: ModelHost,
  { config, clock, log, nodeFiles }: { config: Config; clock: Clock; log: Log; nodeFiles: LocalModelFiles },
): Models {
  const { tutorUrl, modelFile, modelName, modelUrl } = config;
  // The fallback name for the model. Students can see it, so it must not be the server's address.
  const unnamed = tutorUrl !== null ? "Tutoring server" : modelUrl !== null ? "Local model" : null;
  return createModels(host, {
    clock,
    nodeFiles,
    defaultName: modelFile === null ? (modelName ?? unnamed) : basename(modelFile, ".gguf"),
    onOutage: (server, problem) =>
      log("warn", "a chat model or web search can't be used", { server, problem }),
  });
}
