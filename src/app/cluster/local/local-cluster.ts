/**
 * Runs a whole cluster with the demo school on this machine. It's created the first time and started again after that.
 * Each node has its own process and data folder, as if it were another machine.
 */
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { openNode } from "../../compose.ts";
import { beginDemo } from "../../demo/first-start.ts";
import { people } from "../../demo/school.ts";
import { createLog } from "../../log.ts";
import { type Config, ConfigError } from "../../settings/config.ts";
import { dataPathsOf } from "../../settings/data-paths.ts";
import { initCluster } from "../init.ts";
import { joinCluster } from "../join.ts";
import { type SchoolClient, schoolClient } from "../school-client.ts";
import { type ChildNode, startChildNode } from "./child-node.ts";
import { isListening } from "./child-server.ts";
import { type NodeFolder, nodeFolder, type SharedSettings } from "./node-folder.ts";

export const nodesMax = 7;
const votersMsMax = 60_000;
const betweenMs = 100;

export interface LocalCluster {
  readonly nodes: readonly { readonly id: string; readonly child: ChildNode }[];
  readonly adminToken: string;
  readonly adminEmail: string;
  readonly password: string;
}

export interface LocalClusterOptions {
  readonly parent: string;
  readonly count: number;
  readonly shared: SharedSettings;
  readonly demoPassword: string | null;
  /** Default: small. */
  readonly demoSize?: Config["demoSize"];
  readonly say: (line: string) => void;
  /** Cancels the start between two steps. The next run continues from there. */
  readonly signal: AbortSignal;
  /** Called for each process as soon as it exists, so that it can be stopped even if a later step fails. */
  readonly onStarted: (child: ChildNode) => void;
}

/** Starts `count` nodes. Returns them once all of them vote and accept requests. */
export async function startLocalCluster(options: LocalClusterOptions): Promise<LocalCluster> {
  const { parent, count, shared, say, signal } = options;
  await mkdir(parent, { recursive: true, mode: 0o700 });
  if (existsSync(join(parent, `node-${count + 1}`)))
    throw new ConfigError(
      `${parent} contains more than ${count} nodes. Start all of them with --nodes, or choose another folder with --data.`,
    );
  const folders: NodeFolder[] = [];
  for (let number = 1; number <= count; number++) folders.push(await nodeFolder(parent, number, shared));
  const [first, ...others] = folders as [NodeFolder, ...NodeFolder[]];

  await Promise.all(folders.map(refuseRunning));
  await makeFirst(first, options);
  const start = (folder: NodeFolder): ChildNode => {
    signal.throwIfAborted();
    say(`Starting ${folder.name}…`);
    const child = startChildNode(folder);
    options.onStarted(child);
    return child;
  };
  const isMember = ({ config }: NodeFolder) => existsSync(dataPathsOf(config).clusterNote);
  const children = [start(first), ...others.filter(isMember).map(start)];
  await Promise.all(children.map((child) => child.ready()));

  const password = (await readFile(dataPathsOf(first.config).demoPassword, "utf8")).trim();
  const urls = children.map(({ url }) => url) as [string, ...string[]];
  const { email } = people.rowan;
  const signedIn = await schoolClient(urls, null)("identity.signIn", { email, password });
  const { token: adminToken } = signedIn as { token: string };
  const ask = schoolClient(urls, adminToken);
  for (const folder of others.filter((each) => !isMember(each))) {
    signal.throwIfAborted();
    say(`${folder.name} is joining…`);
    const { token } = (await ask("cluster.createJoinToken", {})) as { token: string };
    await joinCluster(folder.config, token);
    const child = start(folder);
    children.push(child);
    await child.ready();
  }
  const ids = await votersByName(ask, count);
  return {
    nodes: children
      .map((child) => ({ id: ids.get(child.folder.name) ?? "", child }))
      .sort((a, b) => a.child.folder.name.localeCompare(b.child.folder.name)),
    adminToken,
    adminEmail: email,
    password,
  };
}

/** A node that is still running would answer instead of the new one. */
async function refuseRunning({ name, config }: NodeFolder): Promise<void> {
  const { host, httpPort } = config;
  if (!(await isListening(httpPort, host))) return;
  throw new ConfigError(
    `${name} can't use ${host}:${httpPort}, because another program does. Stop that one first. This cluster may already be running.`,
  );
}

/** Creates the cluster's first node, with the demo school. */
async function makeFirst({ config, name }: NodeFolder, options: LocalClusterOptions): Promise<void> {
  const { say, signal, demoPassword, demoSize = "small" } = options;
  signal.throwIfAborted();
  if (existsSync(dataPathsOf(config).clusterNote)) return;
  const log = createLog("warn");
  const node = await openNode({ config, log, webRoot: null });
  await beginDemo({ node, config: { ...config, demoPassword, demoSize }, log, say })
    .then((demo) => demo?.finish())
    .finally(() => node.close());
  signal.throwIfAborted();
  say(`${name} is creating the cluster…`);
  await initCluster(config);
}

/** Waits for this many voting nodes. Returns their ids by name. */
async function votersByName(ask: SchoolClient, count: number): Promise<ReadonlyMap<string, string>> {
  const giveUpAt = performance.now() + votersMsMax;
  for (;;) {
    const view = (await ask("cluster.getCluster", {})) as unknown as {
      readonly nodes: readonly { readonly id: string; readonly name: string; readonly role: string }[];
    };
    const voters = view.nodes.filter(({ role }) => role === "voter");
    if (voters.length >= count) return new Map(voters.map(({ id, name }) => [name, id]));
    if (performance.now() > giveUpAt)
      throw new Error(`Only ${voters.length} of ${count} nodes have caught up. See their logs.`);
    await sleep(betweenMs);
  }
}
