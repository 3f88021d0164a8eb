/** Opens what runs students' code, from the settings. */
import { Unavailable } from "#engines/errors.ts";
import { addressRules } from "#engines/outbound/addresses.ts";
import type { ContainerEngine } from "#engines/sandbox/engine.ts";
import { languages } from "#engines/sandbox/languages.ts";
import type { Build, Runner } from "#engines/sandbox/port.ts";
import { remoteRunner } from "#engines/sandbox/remote/client.ts";
import { createRunner } from "#engines/sandbox/runner.ts";
import type { Log } from "#kernel/declare/log.ts";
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

/**
 * Logs the runner's failures. Otherwise only instructors would learn why runs fail, although it's often the operator who can fix
 * that.
 */
function withLog(runner: Runner, log: Log): Runner {
  function logged<Outcome>(outcome: Promise<Outcome>): Promise<Outcome> {
    return outcome.catch((error: unknown) => {
      if (error instanceof Unavailable) log("warn", "the test runner failed", { reason: error.message });
      throw error;
    });
  }
  function logBuild({ isBuilt, log: output }: Build): void {
    if (!isBuilt) log("warn", "an autograder couldn't be built", { reason: output.trim().slice(-500) });
  }
  return {
    status: (signal) => runner.status(signal),
    runProgram: (order, signal) => logged(runner.runProgram(order, signal)),
    async build(autograder, signal) {
      const build = await logged(runner.build(autograder, signal));
      logBuild(build);
      return build;
    },
    async runAutograder(order, signal) {
      const outcome = await logged(runner.runAutograder(order, signal));
      logBuild(outcome.build);
      return outcome;
    },
  };
}

/** No engine is looked for until an assignment has tests. */
export function openRunner(config: Config, log: Log): Runner | null {
  const { runnerUrl: url, runnerToken: token } = config;
  if (url !== null && token !== null) return withLog(remoteRunner({ url, token }), log);
  if (config.runnerEngine === "off") return null;
  return withLog(createRunner({ images: config.runnerImages, openEngine: () => openEngine(config) }), log);
}
