/**
 * The fleet of `npm run fleet`, while each node and engine is stopped in turn. A browser goes from an empty course to a
 * released grade again and again, a game is played, and probes read, save, upload and watch. Prints what they saw, and
 * for how long. Leaves screenshots of the cluster page in `.cache/fleet`.
 */
import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { type SchoolClient, schoolClient } from "#app/cluster/school-client.ts";
import { people } from "#app/demo/school.ts";
import { type LocalFleet, prepareLocalFleet } from "#app/fleet/local/local-fleet.ts";
import { builtWeb } from "#app/web-build.ts";
import { present } from "#base/assert.ts";
import { type Report, recount } from "../../../bench/game/crowds.ts";
import { type Match, startMatch } from "../../../bench/game/match.ts";
import { gameSettings, itemContent, metric } from "../../../bench/game/school.ts";
import { launchBrowser } from "../../../web/test/browser.ts";
import { signIn, type Traveled, travel } from "../../../web/test/journey.ts";
import { findAll } from "../browser/find-journeys.ts";
import { lookAt } from "../browser/look-at.ts";
import { probeNames, type Seen, startProbes } from "../fleet/probes.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

const password = "seven quiet otters";
const players = 50;

interface Fault {
  /** A name, or `owner` for the live node that has the game. */
  readonly server: string;
  readonly signal: "SIGKILL" | "SIGTERM";
  readonly downSeconds: number;
}

const faults: readonly Fault[] = [
  { server: "web-1", signal: "SIGTERM", downSeconds: 1 },
  { server: "web-2", signal: "SIGKILL", downSeconds: 5 },
  // Before the live nodes, while players are still spread over both.
  { server: "nats", signal: "SIGKILL", downSeconds: 15 },
  { server: "owner", signal: "SIGKILL", downSeconds: 5 },
  { server: "owner", signal: "SIGTERM", downSeconds: 1 },
  { server: "worker-1", signal: "SIGKILL", downSeconds: 15 },
  { server: "seaweedfs", signal: "SIGKILL", downSeconds: 5 },
  { server: "postgres", signal: "SIGKILL", downSeconds: 5 },
];
/** Without it, a browser can't even load the app. So the journeys are over by then. */
const balancerFault: Fault = { server: "haproxy", signal: "SIGKILL", downSeconds: 2 };

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  await builtWeb(print);
  const folder = await mkdtemp(join(tmpdir(), "lyceum-prove-fleet-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const fleet = await prepareLocalFleet(join(folder, "fleet"), password);
  cleanUp.defer(() => rm(fleet.layout.postgresFolder, { recursive: true, force: true }));
  cleanUp.defer(() => fleet.stopAll());
  await fleet.startAll(print);
  const { url } = fleet;
  const signedIn = await schoolClient([url], null)("identity.signIn", {
    email: people.rowan.email,
    password,
  });
  const { token } = signedIn as { token: string };
  const call = schoolClient([url], token);
  const { gameId, code } = await createGame(call, faults.length + 3);
  const match = await startMatch(
    { protocol: "lyceum", urls: [url], code, session: token, pids: [] },
    players,
  );
  cleanUp.defer(() => match.close());
  const probes = cleanUp.adopt(startProbes(url, token), (each) => each.stop());
  const browser = cleanUp.adopt(await launchBrowser(), (each) => each.close());

  let round = 0;
  const errors: string[] = [];
  async function row(fault: Fault | null): Promise<void> {
    await probes.take();
    const { title, gameMs, outage } = await playThrough(fleet, match, ++round, fault);
    const seen = await probes.take();
    errors.push(...seen.errors.keys());
    print(rowText([title, outage], gameMs, seen));
  }

  const journeys = keepTraveling(browser, url, print);
  print(
    `| What happened | Down for | ${probeNames.join(" | ")} | A question in the game | Errors | Cluster page |`,
  );
  print(`|${"---|".repeat(probeNames.length + 5)}`);
  for (const fault of [null, ...faults]) await row(fault);
  const traveled = await journeys.stop();
  await row(balancerFault);

  const counts = recount(
    await match.players.scorecards(),
    (await call("games.getGameReport", { gameId })) as unknown as Report,
  );
  print(
    `game: ${counts.acknowledged} answers acknowledged, ${counts.lost} lost, ${counts.doubled} doubled; load ${loadavg()[0]}`,
  );
  assert.deepEqual(counts, { acknowledged: players * round, lost: 0, doubled: 0 });
  await findAll({ node: url, password }, traveled);
  assert.deepEqual(
    errors.filter((error) => error.startsWith("500")),
    [],
    "no request failed because of a bug",
  );
  await replaceWebNode(fleet, print);
  await lookAtClusterPage(browser, fleet);
}

async function createGame(call: SchoolClient, questions: number) {
  const course = { code: "GAME-1", term: "Fall", title: "Astronomy", summary: "" };
  const { courseId } = (await call("courses.createCourse", course)) as { courseId: string };
  const itemIds: string[] = [];
  while (itemIds.length < questions)
    itemIds.push(
      ((await call("question-bank.createItem", { courseId, content: itemContent })) as { itemId: string })
        .itemId,
    );
  return (await call("games.createGame", { courseId, itemIds, settings: gameSettings })) as {
    gameId: string;
    code: string;
  };
}

/** Stops the server while players answer a question, and starts it again. */
async function playThrough(
  fleet: LocalFleet,
  { host, players: crowd }: Match,
  number: number,
  fault: Fault | null,
) {
  const name = fault?.server === "owner" ? await ownerOfGame(fleet) : fault?.server;
  const askedAt = performance.now();
  await host.next();
  await host.arrivals(number, "question");
  async function finishQuestion(): Promise<number> {
    await host.arrivals(number, "reveal");
    await host.next();
    await Promise.all([host, crowd].map((each) => each.arrivals(number, "leaderboard")));
    return performance.now() - askedAt;
  }
  if (fault === null || name === undefined) {
    const [gameMs] = await Promise.all([finishQuestion(), sleep(10_000)]);
    return { title: "Nothing", outage: "", gameMs };
  }
  const { pid, ended } = present(fleet.servers.get(name), name);
  process.kill(pid, fault.signal);
  const restarting = ended.then(async () => {
    const endedAt = performance.now();
    await sleep(fault.downSeconds * 1_000);
    await fleet.start(name);
    return performance.now() - endedAt;
  });
  const [gameMs, downMs] = await Promise.all([finishQuestion(), restarting]);
  // Until HAProxy has noticed, and the nodes have reported again.
  await sleep(5_000);
  const how = fault.signal === "SIGKILL" ? "killed" : "stopped";
  return {
    title: `${name} ${how}${fault.server === "owner" ? ", with the game" : ""}`,
    outage: seconds(downMs),
    gameMs,
  };
}

async function ownerOfGame({ nodes }: LocalFleet): Promise<string> {
  for (const { name, config } of nodes)
    if ((await metric({ url: `http://${config.host}:${config.httpPort}` }, "rooms_owned")) > 0) return name;
  throw new Error("no node has the game");
}

function keepTraveling(browser: Browser, url: string, print: ProofOptions["print"]) {
  const traveled: Traveled[] = [];
  let isStopping = false;
  const running = (async () => {
    while (!isStopping)
      traveled.push(
        await travel(
          { browser, url, password },
          { code: `READ-${traveled.length + 1}`, fileBytes: 2_000_000 },
        ),
      );
  })();
  // The table is worth finishing even then. `stop` throws the error.
  running.catch(() => print("a journey has failed"));
  return {
    async stop(): Promise<Traveled[]> {
      isStopping = true;
      await running;
      for (const { code, longestWait } of traveled)
        print(`journey ${code}: longest wait ${seconds(longestWait.ms)} (${longestWait.step})`);
      return traveled;
    },
  };
}

/** A web node with an empty folder, as an autoscaler would start it. */
async function replaceWebNode(fleet: LocalFleet, print: ProofOptions["print"]): Promise<void> {
  const { name, path, config } = present(
    fleet.nodes.find((node) => node.name === "web-2"),
    "a web node",
  );
  await fleet.servers.get(name)?.stop();
  await rm(join(path, "text-index"), { recursive: true });
  const startedAt = performance.now();
  await fleet.start(name);
  const readyMs = performance.now() - startedAt;
  const node = [`http://${config.host}:${config.httpPort}`] as const;
  const { token } = (await schoolClient(node, null)("identity.signIn", {
    email: people.rowan.email,
    password,
  })) as { token: string };
  const index = (await schoolClient(node, token)("search.getIndexState", {})) as Record<
    "entries" | "entriesWithoutVector",
    number
  >;
  print(
    `a new web node was ready after ${seconds(readyMs)}, with ${index.entries} passages and ${index.entriesWithoutVector} still to embed`,
  );
  assert.ok(index.entriesWithoutVector < index.entries / 10, "it has copied the vectors");
}

async function lookAtClusterPage(browser: Browser, fleet: LocalFleet): Promise<void> {
  const folder = join(import.meta.dirname, "../../../.cache/fleet");
  await mkdir(folder, { recursive: true });
  const page = await signIn({ browser, url: fleet.url, password }, people.rowan.name);
  await page.goto("/cluster");
  await page.getByText(/^All good: 5 nodes/).waitFor();
  const problems = await lookAt(page, folder, "well");
  await fleet.servers.get("nats")?.stop();
  process.kill(present(fleet.servers.get("worker-1"), "the worker").pid, "SIGKILL");
  await page.getByText("No worker node is running").waitFor();
  assert.deepEqual([...problems, ...(await lookAt(page, folder, "troubled"))], []);
}

function rowText(first: readonly string[], gameMs: number, { pausesMs, errors, problems }: Seen): string {
  const cells = [
    ...first,
    ...[...probeNames.map((name) => pausesMs[name]), gameMs].map(seconds),
    Array.from(errors, ([error, count]) => `${count} × ${error}`).join("<br>"),
    [...problems].join("<br>"),
  ];
  return `| ${cells.join(" | ")} |`;
}

const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
