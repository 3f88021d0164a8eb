/** A whole fleet with the demo school on this machine. Each node has its own process and folder, as on its own machine. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import { isFree } from "#base/free-ports.ts";
import { startChildNode } from "../../cluster/local/child-node.ts";
import type { ChildServer } from "../../cluster/local/child-server.ts";
import { type NodeFolder, namedNodeFolder } from "../../cluster/local/node-folder.ts";
import { ConfigError } from "../../settings/config.ts";
import { dataPathsOf } from "../../settings/data-paths.ts";
import { engineSettings, startNats, startPostgres, startSeaweed } from "./engines.ts";
import { startHaproxy } from "./haproxy.ts";
import { type Layout, layoutIn } from "./layout.ts";
import { findPrograms } from "./programs.ts";

const engineNames = ["postgres", "seaweedfs", "nats"];
/** The worker comes first. It creates the school, and builds the search index that the web nodes copy. */
const nodeRoles = {
  "worker-1": "worker",
  "web-1": "web",
  "web-2": "web",
  "live-1": "live",
  "live-2": "live",
};
const [firstNode = "", ...otherNodes] = Object.keys(nodeRoles);
/** Each step needs those before it. They are stopped in the opposite order. */
const steps = [engineNames, [firstNode], otherNodes, ["haproxy"]];

export interface LocalFleet {
  readonly url: string;
  readonly layout: Layout;
  readonly nodes: readonly NodeFolder[];
  /** The latest process of each node and engine that has been started, by name. */
  readonly servers: ReadonlyMap<string, ChildServer>;
  /** Starts everything, and returns the password of the demo school's accounts. */
  startAll(say: (line: string) => void): Promise<string>;
  /** Starts one again that has ended. Resolves when it's ready. */
  start(name: string): Promise<ChildServer>;
  /** Also ends a start that is under way. */
  stopAll(): Promise<void>;
}

/** Creates the folders, but starts nothing yet. Throws `ConfigError` if a program is missing or a port is in use. */
export async function prepareLocalFleet(folder: string, demoPassword: string | null): Promise<LocalFleet> {
  const programs = findPrograms(["postgres", "weed", "nats-server", "haproxy"]);
  const layout = await layoutIn(folder);
  const url = `http://127.0.0.1:${layout.ports.balancer}`;
  const shared = {
    "public-url": url,
    "trusted-proxies": "127.0.0.1",
    "master-key": join(folder, "master.key"),
    // HAProxy checks every second.
    "drain-seconds": "2",
  };
  const nodes: NodeFolder[] = [];
  for (const [name, roles] of Object.entries(nodeRoles))
    nodes.push(await namedNodeFolder(folder, name, { ...shared, roles }));
  await refuseUsedPorts([
    ...Object.values(layout.ports).flat(),
    ...nodes.map(({ config }) => config.httpPort),
  ]);

  const { demoPassword: passwordFile, demoUnfinished } = dataPathsOf(
    present(nodes[0], "the first node").config,
  );
  const hasDemo = () => existsSync(passwordFile) && !existsSync(demoUnfinished);
  const environment = { ...engineSettings(layout), LYCEUM_DEMO_PASSWORD: demoPassword ?? undefined };
  const starters = new Map<string, () => Promise<ChildServer>>([
    ["postgres", () => startPostgres(programs.postgres, layout)],
    ["seaweedfs", () => startSeaweed(programs.weed, layout)],
    ["nats", () => startNats(programs["nats-server"], layout)],
    ["haproxy", () => startHaproxy(programs.haproxy, layout, nodes)],
  ]);
  for (const node of nodes)
    starters.set(node.name, async () =>
      startChildNode(node, environment, node.name === firstNode && !hasDemo() ? "start" : "serve"),
    );

  const servers = new Map<string, ChildServer>();
  let isStopping = false;
  async function start(name: string): Promise<ChildServer> {
    const server = await present(starters.get(name), `a server named ${name}`)();
    servers.set(name, server);
    if (isStopping) await server.stop();
    await server.ready();
    return server;
  }
  return {
    url,
    layout,
    nodes,
    servers,
    start,
    async startAll(say) {
      for (const names of steps) {
        const isCreating = names.includes(firstNode) && !hasDemo();
        say(`Starting ${names.join(", ")}${isCreating ? " and creating the demo school" : ""}…`);
        await Promise.all(names.map(start));
      }
      return (await readFile(passwordFile, "utf8")).trim();
    },
    async stopAll() {
      isStopping = true;
      for (const names of steps.toReversed())
        await Promise.all(names.map((name) => servers.get(name)?.stop()));
    },
  };
}

/** A server that is still running would answer instead of the new one. */
async function refuseUsedPorts(ports: readonly number[]): Promise<void> {
  for (const port of ports)
    if (!(await isFree(port)))
      throw new ConfigError(
        `Another program uses port ${port}. Stop that one first. This fleet may already be running.`,
      );
}
