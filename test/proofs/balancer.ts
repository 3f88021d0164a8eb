/**
 * Three nodes behind a simple load balancer. In a real browser, an instructor and a student go from an empty course to
 * a released grade, while the nodes are killed and restarted one after the other. People must never have to deal with
 * an error, and in the end every node must have everything that was confirmed.
 *
 * Kills a node once per 25 of `count`, at least 6 times, and then finishes the current journey. Needs a browser.
 */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import { people } from "#app/demo/school.ts";
import { openRoundRobin } from "#app/testing/round-robin.ts";
import { builtWeb } from "#app/web-build.ts";
import { present } from "#base/assert.ts";
import { type Chance, chanceOf } from "../../nemesis/chance.ts";
import { launchBrowser } from "../../web/test/browser.ts";
import { type Traveled, travel } from "../../web/test/journey.ts";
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
    for (const child of children) await findAll(child.url, traveled);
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

type Read = <Output>(path: string) => Promise<Output>;

/**
 * Checks on this node what the journeys have created: each course once, with every byte of the work and the released
 * grade.
 */
async function findAll(node: string, traveled: readonly Traveled[]): Promise<void> {
  const read = await readerAt(node);
  const codes: string[] = [];
  for (let cursor: string | null = ""; cursor !== null; ) {
    const after: string = cursor === "" ? "" : `?cursor=${encodeURIComponent(cursor)}`;
    const page: CoursePage = await read(`courses/list-courses${after}`);
    codes.push(...page.items.map(({ code }) => code));
    cursor = page.nextCursor;
  }
  for (const { courseId, code, sha256 } of traveled) {
    assert.equal(codes.filter((each) => each === code).length, 1, `${code} is there once`);
    const { items } = await read<{ items: { assignmentId: string }[] }>(
      `assignments/list-assignments?courseId=${courseId}`,
    );
    assert.equal(items.length, 1, `${code} has its assignment once`);
    const { blobs } = await read<{ blobs: Record<string, Work> }>(
      `assignments/get-submitted-assignment?assignmentId=${items[0]?.assignmentId}`,
    );
    const [work, ...others] = Object.values(blobs);
    assert.ok(work !== undefined && others.length === 0, `${code} has one submission`);
    assert.deepEqual([work.attempt, work.grade?.points, work.files.length], [1, 8.5, 1], code);
    assert.ok(typeof work.grade?.releasedAt === "number", `the grade of ${code} is released`);
    const { pathname, search } = new URL(work.files[0]?.url ?? "", node);
    const file = await fetch(new URL(pathname + search, node));
    const bytes = Buffer.from(await file.arrayBuffer());
    assert.equal(createHash("sha256").update(bytes).digest("hex"), sha256, `${code}: the file at ${node}`);
  }
}

/** Signs the instructor in on this node. Later reads there include at least that. */
async function readerAt(node: string): Promise<Read> {
  const signedIn = await fetch(`${node}/api/v1/identity/sign-in`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email: people.ines.email, password }),
  });
  assert.equal(signedIn.status, 200, `signing in at ${node}`);
  const { token } = (await signedIn.json()) as { token: string };
  const position = present(signedIn.headers.get("lyceum-position"), "the position of the sign-in");
  const headers = { authorization: `Bearer ${token}`, "lyceum-position": position };
  return async <Output>(path: string) => {
    const response = await fetch(`${node}/api/v1/${path}`, { headers });
    assert.equal(response.status, 200, `${path} at ${node}`);
    return (await response.json()) as Output;
  };
}

interface CoursePage {
  readonly items: readonly { readonly code: string }[];
  readonly nextCursor: string | null;
}

interface Work {
  readonly attempt: number;
  readonly grade: { readonly points: number; readonly releasedAt: number | null } | null;
  readonly files: readonly { readonly url: string }[];
}
