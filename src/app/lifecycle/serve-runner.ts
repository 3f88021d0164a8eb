/** `lyceum serve --roles runner` runs the tests of programming assignments for a school on other machines. */
import { inspect } from "node:util";
import { startRunnerServer } from "#engines/sandbox/remote/server.ts";
import { openRunner } from "../open-runner.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { serveAlone } from "./serve-alone.ts";

/** Runs until a signal arrives. Returns the exit status. */
export async function serveRunner(config: Config): Promise<number> {
  const { host, httpPort: port, runnerToken: token } = config;
  if (token === null)
    throw new ConfigError("A runner needs LYCEUM_RUNNER_TOKEN. Create one with: openssl rand -hex 32");
  return serveAlone(config, "http", (tls, log) => {
    // Ignore `runnerUrl`, because the school and its runner may share their settings, and this machine is the runner.
    const runner = openRunner({ ...config, runnerUrl: null }, log);
    if (runner === null)
      throw new ConfigError("A runner needs an engine. Leave out LYCEUM_RUNNER_ENGINE=off.");
    const onBug = (error: unknown) => log("error", "a run failed", { err: inspect(error) });
    return startRunnerServer(runner, { host, port, token, tls, onBug });
  });
}
