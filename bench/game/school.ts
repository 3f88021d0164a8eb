/** A small school with games that are ready to play, on real `lyceum serve` processes. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import { type NodeFolder, nodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { openNode } from "#app/compose.ts";
import { people } from "#app/demo/school.ts";
import type { Config } from "#app/settings/config.ts";
import { dataPathsOf } from "#app/settings/data-paths.ts";
import { demoPassword as password } from "#app/testing/demo-school.ts";
import type { JsonObject } from "#base/json.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { gamesMax } from "#slices/games/schema.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { sessionsPerPersonMax } from "#slices/identity/schema.ts";
import { correctOption } from "./crowd.ts";
import type { Report } from "./crowds.ts";

export const question = {
  text: "Which planet is closest to the Sun, and so has the shortest year of all?",
  options: [correctOption, "Venus", "Mars", "Jupiter"],
};

export const itemContent = {
  type: "single_choice",
  text: question.text,
  options: question.options.map((text, at) => ({
    id: `o${at}`,
    text,
    credit: text === correctOption ? 1 : 0,
  })),
};
export const gameSettings = { scoring: "accuracy", seconds: null, countdownSeconds: 0 };

/** As many as one session may have in one process. With more, hosts try until they reach a process with a place. */
const gamesPerSessionMin = 50;
const shared = { "embedding-model": "off" };

export interface SchoolOptions {
  /** One node, three with Raft, or two on PostgreSQL. */
  readonly layout: "single" | "raft" | "postgres";
  /** The number of processes of each node. Not for Raft. */
  readonly processes?: number;
  readonly games?: number;
  readonly questions: number;
  /** Adds to the school before its nodes start. `token` is the admin's. */
  readonly addMore?: (kernel: Kernel, token: string) => Promise<void>;
}

export interface Game {
  readonly gameId: string;
  readonly code: string;
  /** The host's token. */
  readonly session: string;
}

export interface GameSchool {
  readonly games: readonly [Game, ...Game[]];
  readonly nodes: readonly ChildNode[];
  readonly urls: readonly [string, ...string[]];
  /** Starts a node again that has ended. */
  restart(node: ChildNode): Promise<void>;
  report(game: Game): Promise<Report>;
}

/** Runs `work`, then stops the nodes and deletes everything. */
export async function withGameSchool<Result>(
  options: SchoolOptions,
  work: (school: GameSchool) => Promise<Result>,
): Promise<Result> {
  const { layout, processes = 1 } = options;
  const parent = await mkdtemp(join(tmpdir(), "lyceum-games-"));
  const database = layout === "postgres" ? await serverForTests() : null;
  const nodes: ChildNode[] = [];
  try {
    const first = await nodeFolder(parent, 1, shared);
    const games = await createSchool({ ...first.config, databaseUrl: database?.url ?? null }, options);
    const environment = {
      LYCEUM_PROCESSES: String(processes),
      ...(database && {
        LYCEUM_DATABASE_URL: database.url,
        LYCEUM_MASTER_KEY: dataPathsOf(first.config).masterKey,
      }),
    };
    const start = (folder: NodeFolder) => startChildNode(folder, environment);
    if (layout === "raft") {
      await writeFile(dataPathsOf(first.config).demoPassword, password);
      const { signal } = new AbortController();
      const onStarted = (child: ChildNode) => nodes.push(child);
      await startLocalCluster({ parent, count: 3, shared, demoPassword: null, signal, say() {}, onStarted });
    } else nodes.push(start(first));
    if (layout === "postgres") nodes.push(start(await nodeFolder(parent, 2, shared)));
    await Promise.all(nodes.map((node) => untilAllProcessesRun(node, processes)));
    const urls = nodes.map(({ url }) => url) as [string, ...string[]];
    return await work({
      games,
      nodes,
      urls,
      async restart(node) {
        await node.ended;
        const started = start(node.folder);
        nodes[nodes.indexOf(node)] = started;
        await started.ready();
      },
      report: async ({ gameId, session }) =>
        (await schoolClient(urls, session)("games.getGameReport", { gameId })) as unknown as Report,
    });
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
    await database?.stop();
    await rm(parent, { recursive: true, force: true });
  }
}

/** A figure from a node's `/metrics`. */
export async function metric({ url }: Pick<ChildNode, "url">, name: string): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return Number(new RegExp(`^lyceum_${name} (\\S+)`, "m").exec(text)?.[1] ?? 0);
}

/** A node's main process and all that it has started (Linux). */
export async function processIds({ pid }: ChildNode): Promise<number[]> {
  const children = await readFile(`/proc/${pid}/task/${pid}/children`, "latin1");
  return [pid, ...children.split(" ").filter(Boolean).map(Number)];
}

/** Resolves when the node and all of its helper processes accept requests. */
export async function untilAllProcessesRun(node: ChildNode, processes: number): Promise<void> {
  await node.ready();
  while (processes > 1 && (await metric(node, "helper_processes")) < processes - 1) await sleep(250);
}

async function createSchool(config: Config, options: SchoolOptions): Promise<[Game, ...Game[]]> {
  const node = await openNode({ config, log: () => {}, webRoot: null });
  try {
    const games = (await createGames(node.kernel, options)) as [Game, ...Game[]];
    await options.addMore?.(node.kernel, games[0].session);
    return games;
  } finally {
    await node.close();
  }
}

async function createGames(kernel: Kernel, { games: count = 1, questions }: SchoolOptions): Promise<Game[]> {
  async function call(token: string | null, operation: string, input: JsonObject) {
    const origin = { transport: "internal", address: null, agent: null } as const;
    const request = {
      operation,
      input,
      token,
      origin,
      idempotencyKey: null,
      atLeast: null,
      requestId: "bench",
    };
    return (await kernel.call(request)).output as Record<
      "token" | "courseId" | "itemId" | "gameId" | "code",
      string
    >;
  }
  const { name, email } = people.rowan;
  const setUp = { setUpToken: await setUpToken(kernel.services.tokens, Date.now()), schoolName: "Games" };
  let { token } = await call(null, "identity.setUpSchool", { ...setUp, name, email, password });
  // One more session would end the oldest.
  const gamesPerSession = Math.max(gamesPerSessionMin, Math.ceil(count / sessionsPerPersonMax));
  const games: Game[] = [];
  let source = { courseId: "", itemIds: [] as string[] };
  let placesInCourse = 0;
  while (games.length < count) {
    const adding = Math.min(gamesPerSession, count - games.length);
    if (adding > placesInCourse) {
      placesInCourse = gamesMax;
      const course = { code: `GAME-${games.length}`, term: "Autumn", title: "Astronomy", summary: "" };
      const { courseId } = await call(token, "courses.createCourse", course);
      source = { courseId, itemIds: [] };
      while (source.itemIds.length < questions)
        source.itemIds.push(
          (await call(token, "question-bank.createItem", { courseId, content: itemContent })).itemId,
        );
    }
    if (games.length > 0) ({ token } = await call(null, "identity.signIn", { email, password }));
    const created = await Promise.all(
      Array.from({ length: adding }, () =>
        call(token, "games.createGame", { ...source, settings: gameSettings }),
      ),
    );
    placesInCourse -= adding;
    games.push(...created.map(({ gameId, code }) => ({ gameId, code, session: token })));
  }
  return games;
}
