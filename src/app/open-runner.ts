/** Opens what runs students' code, from the settings. */
import { Unavailable } from "#engines/errors.ts";
import { addressRules } from "#engines/outbound/addresses.ts";
import type { ContainerEngine } from "#engines/sandbox/engine.ts";
import { languages } from "#engines/sandbox/languages.ts";
import type { Runner } from "#engines/sandbox/port.ts";
import { remoteRunner } from "#engines/sandbox/remote/client.ts";
import { createRunner } from "#engines/sandbox/runner.ts";
import type { Config } from "./settings/config.ts";
import { dataPathsOf } from "./settings/data-paths.ts";

async function openKubernetes(config: Config, image: string): Promise<ContainerEngine> {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
  if (host === undefined)
    throw new Unavailable("With runner-engine=kubernetes, the runner must be in a pod.");
  const { kubernetesApi } = await import("#engines/sandbox/kubernetes/api.ts");
  const { openKubernetesEngine } = await import("#engines/sandbox/kubernetes/kubernetes-engine.ts");
  const api = kubernetesApi({ host, port: Number(port) });
  return openKubernetesEngine({
    api,
    image,
    namespace: config.runnerNamespace,
    folder: dataPathsOf(config).autograders,
  });
}

async function openEngine(config: Config): Promise<ContainerEngine> {
  const { openLocalEngine } = await import("#engines/sandbox/local-engine.ts");
  const { isAllowed } = addressRules(config.runnerNetworks, config.privateNetworks);
  const image = config.runnerImages.python ?? languages.python.image;
  if (config.runnerEngine === "kubernetes") return openKubernetes(config, image);
  const problems: string[] = [];
  for (const tool of ["podman", "docker"] as const)
    try {
      if (["auto", tool].includes(config.runnerEngine))
        return await openLocalEngine({ tool, image, isAllowed });
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      problems.push(error.message);
    }
  throw new Unavailable(problems.join(" "));
}

/** No engine is looked for until an assignment has tests. */
export function openRunner(config: Config): Runner | null {
  const { runnerUrl: url, runnerToken: token } = config;
  if (url !== null && token !== null) return remoteRunner({ url, token });
  if (config.runnerEngine === "off") return null;
  return createRunner({ images: config.runnerImages, openEngine: () => openEngine(config) });
}
