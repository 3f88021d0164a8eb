/**
 * `npm run fleet -- --data DIR` runs the demo school on five nodes with PostgreSQL, SeaweedFS and NATS behind HAProxy, all
 * on this machine. Like an orchestrator, it restarts what ends, but slowly enough that you can see what happens.
 */
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { readCommandLine } from "../../command-line.ts";
import { people } from "../../demo/school.ts";
import { exits } from "../../lifecycle/run-node.ts";
import { onStopSignals } from "../../lifecycle/stop-signals.ts";
import { ConfigError, readConfig } from "../../settings/config.ts";
import { type SettingKey, settings } from "../../settings/settings.ts";
import { builtWeb } from "../../web-build.ts";
import { type LocalFleet, prepareLocalFleet } from "./local-fleet.ts";

const restartSeconds = 20;
const ownKeys: readonly SettingKey[] = ["data", "demoPassword"];

const say = (line: string) => void process.stderr.write(`${line}\n`);

async function run(words: readonly string[]): Promise<void> {
  const { config, provenance } = readConfig(readCommandLine("fleet", words, {}).sources);
  const wrong = (Object.keys(settings) as SettingKey[]).find(
    (key) => provenance[key] === "flag" && !ownKeys.includes(key),
  );
  if (wrong !== undefined)
    throw new ConfigError(
      `Set ${settings[wrong].name} in the lyceum.json of each node's folder. Here, you can only choose --data and --demo-password.`,
    );
  const fleet = await prepareLocalFleet(
    resolve(provenance.data === "default" ? "fleet" : config.data),
    config.demoPassword,
  );

  const leaving = new AbortController();
  const { signal } = leaving;
  const stop = () => {
    if (signal.aborted) return;
    leaving.abort();
    say("Stopping…");
    void fleet.stopAll();
  };
  process.on("SIGHUP", stop);
  onStopSignals({ stop, stopAtOnce: () => {} });
  try {
    await builtWeb(say);
    describe(fleet, await fleet.startAll(say));
    await Promise.all([...fleet.servers.keys()].map((name) => keepRunning(fleet, name, signal)));
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    leaving.abort();
    await fleet.stopAll();
  }
}

async function keepRunning(fleet: LocalFleet, name: string, signal: AbortSignal): Promise<void> {
  for (;;) {
    const how = await fleet.servers.get(name)?.ended;
    if (signal.aborted) return;
    say(`${name} ended ${how}. It starts again in ${restartSeconds} seconds.`);
    await sleep(restartSeconds * 1_000, null, { signal });
    await fleet.start(name).then(
      ({ pid }) => say(`${name} is back, as process ${pid}.`),
      // A node can't start while the database is down, so this isn't the end.
      () => say(`${name} couldn't start. See its log.`),
    );
  }
}

function describe({ url, layout, servers }: LocalFleet, password: string): void {
  const { folder, postgresFolder } = layout;
  const folders = postgresFolder.startsWith(folder) ? folder : `${folder} and ${postgresFolder}`;
  const lines = [
    "",
    `  Lyceum is running at  ${url}`,
    `  Sign in as ${people.rowan.email} with the password ${password}`,
    "",
    ...Array.from(servers.values(), ({ name, pid }) => `      ${name.padEnd(10)} process ${pid}`),
    "",
    `  Stop any of them with kill -9, and watch ${url}/cluster`,
    `  Press Ctrl-C to stop all. Data and logs are in ${folders}`,
  ];
  for (const line of lines) say(line);
}

try {
  await run(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof ConfigError)) throw error;
  say(error.message);
  process.exitCode = exits.badConfig;
}
