/** A real `lyceum serve` with the crowd's school, for this checkout and for the one that it's compared with. */
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { nodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { cpuMsOfTree } from "../cluster/figures.ts";
import { untilAllProcessesRun } from "../game/school.ts";
import type { BenchOptions } from "../run.ts";
import type { SchoolSize } from "../school/seed.ts";
import { type CrowdSchool, createCrowdSchool } from "./school.ts";

export interface Side extends CrowdSchool {
  readonly name: string;
  readonly node: ChildNode;
  /** The settings that the node was started with. */
  readonly environment: NodeJS.ProcessEnv;
}

export interface SidesOptions extends Pick<BenchOptions, "against" | "keep"> {
  readonly users: number;
  /** Default: a school of the crowd for that many users. */
  readonly size?: SchoolSize;
  readonly processes: number;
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
  const { against, keep, users: count, size, processes, serverUrl } = options;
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
      `${serverUrl === null ? "sqlite" : "postgres"}-${size?.people ?? "crowd"}-${name}`,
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
    const node = startChildNode(folder, environment, "serve", join(checkout, "bin/lyceum.js"));
    cleanUp.defer(async () => void (await node.stop()));
    sides.push({ name, node, environment, admin, teachers, users: users.slice(0, count) });
  }
  for (const { node, admin } of sides) {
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

/** Resolves when the node's search index has everything. */
export async function untilIndexed(
  { url }: ChildNode,
  { email, password }: CrowdSchool["admin"],
): Promise<void> {
  const { token } = (await schoolClient([url], null)("identity.signIn", { email, password })) as {
    token: string;
  };
  for (; ; await sleep(1_000)) {
    const state = (await schoolClient([url], token)("search.getIndexState", {})) as Record<string, number>;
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
