/**
 * Three nodes behind a simple load balancer. In a real browser, an instructor and a student go from an empty course to
 * a released grade, while the nodes are killed and restarted one after the other. People must never have to deal with
 * an error, and in the end every node must have everything that was confirmed.
 *
 * Kills a node once per 25 of `count`, at least 6 times, and then finishes the current journey. Needs a browser.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import { openRoundRobin } from "#app/testing/round-robin.ts";
import { builtWeb } from "#app/web-build.ts";
import { present } from "#base/assert.ts";
import { type Chance, chanceOf } from "../../nemesis/chance.ts";
import { launchBrowser } from "../../web/test/browser.ts";
import { type Traveled, travel } from "../../web/test/journey.ts";
import { findAll } from "./browser/find-journeys.ts";
import type { ProofOptions } from "./run.ts";

/** Even a single kill takes minutes, which is too long for the samples in CI. */
export const hasSample = false;

const password = "seven quiet otters";
const fileBytes = 6_000_000;
const killsMin = 6;
const countPerKill = 25;
const downMsMax = 5_000;
const betweenMsMax = 4_000;

export async function prove(options: ProofOptions): Promise<void> {
  const { count, seed, print } = options;
  const kills = Math.max(killsMin, Math.ceil(count / countPerKill));
  await builtWeb(print);
  const folder = await mkdtemp(join(tmpdir(), "lyceum-prove-balancer-"));
  const children: ChildNode[] = [];
  const balancer = await openRoundRobin(() => children.map(({ url }) => url));
  // A different host than the nodes', as in a real school, so that pages can't bypass the load balancer.
  const url = `http://localhost:${balancer.port}`;
  const browser = await launchBrowser();
  try {
    const cluster = await startLocalCluster({
      parent: folder,
      count: 3,
      shared: { "public-url": url },
      demoPassword: password,
      signal: new AbortController().signal,
      say: () => {},
      onStarted: (child) => children.push(child),
    });
    const killer = killAndStart({
      children,
      names: new Map(cluster.nodes.map(({ id, child }) => [id, child.folder.name])),
      chance: chanceOf(seed),
    });
    const traveled: Traveled[] = [];
    try {
      do {
        const journey = { code: `READ-${traveled.length + 1}`, fileBytes };
        traveled.push(await Promise.race([travel({ browser, url, password }, journey), killer.failed]));
        const { ms, step } = present(traveled.at(-1), "the journey").longestWait;
        print(
          `${journey.code}: from an empty course to a released grade; ${killer.kills()} kills so far; ` +
            `longest wait ${seconds(ms)} (${step})`,
        );
      } while (killer.kills() < kills);
    } finally {
      await killer.stop();
    }
    for (const child of children) await findAll({ node: child.url, password }, traveled);
    const shares = children.map((child) => balancer.served.filter((node) => node === child.url).length);
    const longest = Math.max(...traveled.map(({ longestWait }) => longestWait.ms));
    print(
      `balancer: ${traveled.length} journeys while nodes were killed ${killer.kills()} times, ${killer.leaders()} times the ` +
        `leader; nobody had to act, and nobody waited longer than ${seconds(longest)} for one thing; all that was ` +
        `acknowledged is on each node; requests to each: ${shares.join(", ")} (seed ${seed})`,
    );
  } finally {
    await browser.close();
    balancer.close();
    await Promise.all(children.map((child) => child.stop()));
    await rm(folder, { recursive: true, force: true });
  }
}

interface Killing {
  /** The running nodes. A restarted node replaces the one that was killed. */
  readonly children: ChildNode[];
  /** By their ids in the cluster. */
  readonly names: ReadonlyMap<string, string>;
  readonly chance: Chance;
}

/**
 * Kills a node (every second time the leader) and restarts it. Continues with the next one when it accepts requests.
 */
function killAndStart({ children, names, chance }: Killing) {
  const stopping = new AbortController();
  let kills = 0;
  let leaders = 0;
  const run = async () => {
    while (!stopping.signal.aborted) {
      const leader = await placeOfLeader(children, names);
      const place = leader !== null && chance.oneIn(2) ? leader : chance.below(children.length);
      const { pid, ended, folder } = present(children[place], "a node to kill");
      process.kill(pid, "SIGKILL");
      kills++;
      if (place === leader) leaders++;
      assert.equal(await ended, "by SIGKILL", `${folder.name} ran until it was killed`);
      await sleep(chance.between(0, downMsMax));
      const back = startChildNode(folder);
      children[place] = back;
      await back.ready();
      await sleep(chance.between(0, betweenMsMax), null, { signal: stopping.signal }).catch(() => {});
    }
  };
  const running = run();
  return {
    kills: () => kills,
    leaders: () => leaders,
    /** Never resolves. Rejects if a node stops on its own or doesn't come back. */
    failed: running.then(() => new Promise<never>(() => {})),
    /** Resolves when all nodes run again. */
    async stop() {
      stopping.abort();
      await running;
    },
  };
}

/** The leader among `children`, according to one of them, or null. */
async function placeOfLeader(
  children: readonly ChildNode[],
  names: Killing["names"],
): Promise<number | null> {
  for (const { url } of children) {
    const response = await fetch(`${url}/api/v1/cluster/get-leader`).catch(() => null);
    if (response?.ok !== true) continue;
    const { leader } = (await response.json()) as { leader: { id: string } | null };
    const place = children.findIndex(({ folder }) => folder.name === names.get(leader?.id ?? ""));
    if (place >= 0) return place;
  }
  return null;
}

const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
