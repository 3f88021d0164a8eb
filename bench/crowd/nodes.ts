/** A real `lyceum serve` with the crowd's school, for this checkout and for the one that it's compared with. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import pg from "pg";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { type NodeFolder, nodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { dataPathsOf } from "#app/settings/data-paths.ts";
import { cpuMsOfTree } from "../cluster/figures.ts";
import { untilAllProcessesRun } from "../game/school.ts";
import type { BenchOptions } from "../run.ts";
import type { SchoolSize } from "../school/seed.ts";
import { type CrowdSchool, createCrowdSchool } from "./school.ts";

export interface Side extends CrowdSchool {
  readonly name: string;
  /** The first of `nodes`. */
  readonly node: ChildNode;
  readonly nodes: readonly ChildNode[];
  /** Starts the nodes again that were killed. */
  restartEnded(): Promise<void>;
  /** The settings that the node was started with. */
  readonly environment: NodeJS.ProcessEnv;
}

export interface SidesOptions extends Pick<BenchOptions, "against" | "keep"> {
  readonly users: number;
  /** Default: a school of the crowd for that many users. */
  readonly size?: SchoolSize;
  readonly processes: number;
  /** Default: 1. On SQLite, several are a cluster. */
  readonly nodes?: number;
  /** A PostgreSQL server on which we may create databases, or null for SQLite. */
  readonly serverUrl: string | null;
}

/** A node is idle if it uses less than this share of a core. */
const idleShareMax = 0.12;

/** Runs `work` once the nodes have indexed their schools. This checkout's side is the last. */
export async function withSides(
  options: SidesOptions,
  work: (sides: readonly Side[]) => Promise<void>,
): Promise<void> {
  const { against, keep, users: count, size, processes, nodes: nodeCount = 1, serverUrl } = options;
  await using cleanUp = new AsyncDisposableStack();
  const parent = keep ?? (await mkdtemp(join(tmpdir(), "lyceum-crowd-")));
  if (keep === null) cleanUp.defer(() => rm(parent, { recursive: true, force: true }));
  const checkouts = {
    ...(against !== null && { before: resolve(against) }),
    now: join(import.meta.dirname, "../.."),
  };
  const sides: Side[] = [];
  for (const [name, checkout] of Object.entries(checkouts)) {
    const home = join(
      parent,
      `${serverUrl === null ? "sqlite" : "postgres"}-${size?.people ?? "crowd"}-${nodeCount}-${name}`,
    );
    const [folder, file] = [await nodeFolder(home, 1, {}), join(home, "crowd.json")];
    const database = `crowd_${name}`;
    const databaseUrl = serverUrl && Object.assign(new URL(serverUrl), { pathname: database }).href;
    if (!existsSync(file)) {
      if (serverUrl !== null) await queryOnce(serverUrl, `create database ${database}`);
      if (serverUrl !== null && keep === null)
        cleanUp.defer(
          async () => void (await queryOnce(serverUrl, `drop database ${database} with (force)`)),
        );
      await writeFile(
        file,
        JSON.stringify(await createCrowdSchool(checkout, { ...folder.config, databaseUrl }, count, size)),
      );
    }
    const { admin, users, teachers }: CrowdSchool = JSON.parse(await readFile(file, "utf8"));
    if (users.length < count)
      throw new RangeError(`The school in ${home} has only ${users.length} students.`);
    const environment = {
      LYCEUM_PROCESSES: String(processes),
      ...(databaseUrl !== null && { LYCEUM_DATABASE_URL: databaseUrl }),
    };
    const program = join(checkout, "bin/lyceum.js");
    const nodes: ChildNode[] = [];
    cleanUp.defer(async () => void (await Promise.all(nodes.map((node) => node.stop()))));
    const start = (each: NodeFolder) => startChildNode(each, environment, "serve", program);
    const isNewCluster =
      serverUrl === null && nodeCount > 1 && !existsSync(dataPathsOf(folder.config).clusterNote);
    const cluster = (each: NodeFolder, ...words: string[]) =>
      promisify(execFile)(process.execPath, [program, "cluster", ...words, "--data", each.path]);
    if (isNewCluster) await cluster(folder, "init");
    const first = start(folder);
    nodes.push(first);
    // A cluster that starts again is only ready with a majority.
    if (isNewCluster) await first.ready();
    for (let number = 2; number <= nodeCount; number++) {
      const next = await nodeFolder(home, number, {});
      if (serverUrl !== null) await shareFiles(folder, next);
      if (isNewCluster) {
        const { token } = (await (
          await clientOf(first, admin)
        )("cluster.createJoinToken", {})) as { token: string };
        await cluster(next, "join", token);
      }
      nodes.push(start(next));
    }
    async function restartEnded() {
      for (const [at, node] of nodes.entries()) if (node.hasEnded) nodes[at] = start(node.folder);
      await Promise.all(nodes.map((node) => node.ready()));
    }
    sides.push({
      name,
      node: first,
      nodes,
      restartEnded,
      environment,
      admin,
      teachers,
      users: users.slice(0, count),
    });
  }
  for (const { nodes, admin } of sides)
    for (const node of nodes) {
      await untilAllProcessesRun(node, processes);
      await untilIndexed(node, admin);
      await untilIdle(node);
    }
  await work(sides);
}

/** Runs one statement on its own connection. */
export async function queryOnce(connectionString: string, sql: string): Promise<Record<string, unknown>[]> {
  const client = new pg.Client({ connectionString });
  await client.connect();
  return (await client.query(sql).finally(() => client.end())).rows;
}

/** Gives another node on PostgreSQL the school's files and key. No action adds a file, so a copy does for shared storage. */
export async function shareFiles(from: NodeFolder, to: NodeFolder): Promise<void> {
  for (const part of ["blobs", "masterKey"] as const)
    await cp(dataPathsOf(from.config)[part], dataPathsOf(to.config)[part], { recursive: true });
}

async function clientOf({ url }: ChildNode, { email, password }: CrowdSchool["admin"]) {
  const { token } = (await schoolClient([url], null)("identity.signIn", { email, password })) as {
    token: string;
  };
  return schoolClient([url], token);
}

/** Resolves when the node's search index has everything. */
export async function untilIndexed(node: ChildNode, admin: CrowdSchool["admin"]): Promise<void> {
  const call = await clientOf(node, admin);
  for (; ; await sleep(1_000)) {
    const state = (await call("search.getIndexState", {})) as Record<string, number>;
    if (
      state.position === state.eventLogPosition &&
      state.queuedFiles === 0 &&
      (state.entriesWithoutVector === 0 || process.env.LYCEUM_EMBEDDING_MODEL === "off")
    )
      return;
  }
}

/** Jobs go on after the index is done, and would count as the cost of whatever is measured next. */
export async function untilIdle({ pid }: ChildNode, idleMs = 2_000): Promise<void> {
  for (let before = -Infinity; cpuMsOfTree(pid) - before > idleShareMax * idleMs; await sleep(idleMs))
    before = cpuMsOfTree(pid);
}
