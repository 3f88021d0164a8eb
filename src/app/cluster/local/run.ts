/**
 * `npm run cluster -- --nodes 3 --data DIR` runs the demo school on several nodes on this machine. Standard output has
 * JSON for programs: a line for each node, and one with an admin's token. Standard error has text for people. It
 * doesn't restart nodes, so that you can see what happens when one fails.
 */
import { resolve } from "node:path";
import { CliFailure } from "#api/cli/failure.ts";
import { DataFolderRefused } from "#engines/store/folder-refused.ts";
import { readCommandLine } from "../../command-line.ts";
import { exits } from "../../lifecycle/run-node.ts";
import { onStopSignals } from "../../lifecycle/stop-signals.ts";
import { type Config, ConfigError, type Provenance, readConfig } from "../../settings/config.ts";
import { type SettingKey, settings } from "../../settings/settings.ts";
import { builtWeb } from "../../web-build.ts";
import type { ChildNode } from "./child-node.ts";
import { type LocalCluster, nodesMax, startLocalCluster } from "./local-cluster.ts";

/** Settings that people can choose for all nodes. Ports and names differ for each. */
const sharedKeys = [
  "electionMs",
  "heartbeatMs",
  "logLevel",
  "webRoot",
] as const satisfies readonly SettingKey[];
const ownKeys = ["data", "demoPassword", "demoSize"] as const satisfies readonly SettingKey[];

const say = (line: string) => void process.stderr.write(`${line}\n`);

async function run(words: readonly string[]): Promise<number> {
  const { flags, sources } = readCommandLine("cluster", words, { flags: { nodes: "value" } });
  const { config, provenance } = readConfig(sources);
  const count = Number(flags.nodes ?? 3);
  if (!Number.isInteger(count) || count < 1 || count > nodesMax)
    throw new ConfigError(`--nodes must be a whole number from 1 to ${nodesMax}, not "${flags.nodes}".`);
  refuseOthers(provenance);

  const children: ChildNode[] = [];
  const stopAll = async () => (await Promise.all(children.map((child) => child.stop()))).every(Boolean);
  const leaving = new AbortController();
  const { signal } = leaving;
  const stop = () => {
    if (signal.aborted) return;
    leaving.abort();
    say("Stopping…");
    void stopAll();
  };
  process.on("SIGHUP", stop);
  onStopSignals({ stop, stopAtOnce: () => {} });
  try {
    if (config.webRoot === null) await builtWeb(say);
    const cluster = await startLocalCluster({
      parent: resolve(config.data),
      count,
      shared: sharedSettings(config, provenance),
      demoPassword: config.demoPassword,
      demoSize: config.demoSize,
      say,
      signal,
      onStarted: (child) => children.push(child),
    });
    describe(cluster, say);
    await Promise.all(cluster.nodes.map(({ child }) => tellEnd(child, () => signal.aborted)));
  } catch (error) {
    await stopAll();
    if (!signal.aborted) throw error;
  }
  return signal.aborted && (await stopAll()) ? exits.ok : exits.unavailable;
}

function sharedSettings(config: Config, provenance: Provenance): Readonly<Record<string, string>> {
  return Object.fromEntries(
    sharedKeys
      .filter((key) => provenance[key] !== "default")
      .map((key) => [settings[key].name, String(config[key])]),
  );
}

/** Refuses a port or name for all nodes together. */
function refuseOthers(provenance: Provenance): void {
  const known: readonly SettingKey[] = [...sharedKeys, ...ownKeys];
  const wrong = (Object.keys(settings) as SettingKey[]).find(
    (key) => provenance[key] === "flag" && !known.includes(key),
  );
  if (wrong !== undefined)
    throw new ConfigError(
      `--${settings[wrong].name} is different for each node. Set it in the lyceum.json of the node's folder.`,
    );
}

function describe({ nodes, adminToken, adminEmail, password }: LocalCluster, tell: typeof say): void {
  for (const { id, child } of nodes) {
    const { pid, url, folder } = child;
    const { host, grpcPort, peerHost, peerPort, peerAddress } = folder.config;
    const line = {
      id,
      name: folder.name,
      pid,
      http: url,
      grpc: `${host}:${grpcPort}`,
      peer: peerAddress ?? `${peerHost}:${peerPort}`,
      data: folder.path,
    };
    process.stdout.write(`${JSON.stringify(line)}\n`);
  }
  process.stdout.write(`${JSON.stringify({ adminToken, adminEmail, password })}\n`);
  tell("");
  tell(`  Lyceum is running on ${nodes.length === 1 ? "1 node" : `${nodes.length} nodes`}. Use any of them:`);
  for (const { child } of nodes) tell(`      ${child.url}  ${child.folder.name}, process ${child.pid}`);
  tell(`  Sign in as ${adminEmail} with the password ${password}`);
  tell("");
  tell("  To see the cluster keep working, stop a node with kill -9. Start it again with");
  tell(
    `      node bin/lyceum.js serve --data ${nodes[0]?.child.folder.path}   (or the folder of the node you stopped)`,
  );
  tell("  Press Ctrl-C to stop all nodes.");
}

async function tellEnd({ folder, pid, ended }: ChildNode, isExpected: () => boolean): Promise<void> {
  const how = await ended;
  if (isExpected()) return;
  say(
    `${folder.name} (process ${pid}) ended ${how}. Start it again with: node bin/lyceum.js serve --data ${folder.path}`,
  );
}

try {
  process.exitCode = await run(process.argv.slice(2));
} catch (error) {
  const isKnown =
    error instanceof ConfigError || error instanceof DataFolderRefused || error instanceof CliFailure;
  if (!isKnown) throw error;
  say(error.message);
  process.exitCode = error instanceof ConfigError ? exits.badConfig : exits.folderRefused;
}
