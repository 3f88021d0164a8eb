/**
 * A message to 20,000 sockets on two server processes, next to Socket.IO with its Redis adapter. Our side is a whole
 * cluster: every socket is signed in and has its rights checked, and each message is an announcement that is first
 * saved on both nodes. The peer does none of that. Needs `redis-server`. `BENCH_SOCKETS` sets another size.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cpuMsOf, median, memoryOf, quantile } from "./cluster/figures.ts";
import type { CrowdOptions } from "./live/crowd.ts";
import { withLiveSchool } from "./live/school.ts";
import { hasRedis, startRedis } from "./redis.ts";

interface Side {
  readonly urls: readonly string[];
  readonly pids: readonly number[];
  readonly lyceum: CrowdOptions["lyceum"];
  publish(): Promise<unknown>;
}

type Figures = Readonly<Record<string, number>>;
const answerMsMax = 180_000;
const pauseMs = 500;

export async function bench(options: {
  rounds: number;
  sample: boolean;
  print: (line: string) => void;
}): Promise<void> {
  const { rounds, sample, print } = options;
  if (sample) return print("skipped: starting the cluster takes too long for a sample");
  if (!hasRedis()) return print("skipped: redis-server isn't installed");
  const socketsPerNode = Math.ceil(Number(process.env.BENCH_SOCKETS ?? 20_000) / 2);
  await withLiveSchool({ count: 2, socketsPerNode }, async ({ nodes, tokens, topic, courseId, announce }) => {
    const redis = await startRedis({});
    const children: ChildProcess[] = [];
    const start = (file: string) => {
      const child = fork(join(import.meta.dirname, "live", file), [String(redis.port)]);
      children.push(child);
      return child;
    };
    try {
      const peers = nodes.map(() => start("socket-io.ts"));
      const urls = await answersOf<string>(peers);
      const data = { announcementId: courseId, courseId, postedBy: courseId };
      const body = JSON.stringify({
        type: "message",
        topic,
        seq: "100.00000000",
        event: "announcement.posted",
        data,
      });
      const connect = (side: Side) =>
        connectCrowds(
          side,
          socketsPerNode,
          nodes.map(() => start("crowd.ts")),
        );
      const ours = await connect({
        urls: nodes.map(({ child }) => child.url),
        pids: nodes.map(({ child }) => child.pid),
        lyceum: { tokens, topic },
        publish: announce,
      });
      const theirs = await connect({
        urls,
        pids: [redis.pid, ...peers.map(({ pid = 0 }) => pid)],
        lyceum: null,
        publish: () => fetch(urls[0] ?? "", { method: "POST", body }),
      });
      const order = [ours, theirs];
      for (let round = 0; round <= rounds; round++) for (const side of order.reverse()) await side.round();
      print(
        `${2 * socketsPerNode} sockets each, all of which got every message; medians of ${rounds} rounds`,
      );
      for (const name of Object.keys(ours.rounds[0] ?? {})) {
        // The first round only warms up.
        const [a = 0, b = 0] = [ours, theirs].map((side) =>
          median(side.rounds.slice(1).map((each) => each[name] ?? 0)),
        );
        print(`${name}: Lyceum ${a.toFixed(0)}, Socket.IO ${b.toFixed(0)}, ratio ${(a / b).toFixed(2)}`);
      }
    } finally {
      for (const child of children.reverse()) child.kill();
      await redis.stop();
    }
  });
}

async function connectCrowds(
  { urls, pids, lyceum, publish }: Side,
  count: number,
  crowds: readonly ChildProcess[],
) {
  await answersOf(crowds);
  const sockets = count * crowds.length;
  const before = { kilobytes: kilobytesOf(pids), at: now(), cpuMs: cpuMsOf(pids) };
  for (const [place, url] of urls.entries())
    crowds[place]?.send({ url, count, lyceum } satisfies CrowdOptions);
  await answersOf(crowds);
  const connecting = {
    "connections per second": (sockets * 1_000) / (now() - before.at),
    "server CPU per connection, µs": ((cpuMsOf(pids) - before.cpuMs) * 1_000) / sockets,
  };
  const rounds: Figures[] = [];
  return {
    rounds,
    async round() {
      await sleep(pauseMs);
      const [cpuMs, sentAt] = [cpuMsOf(pids), now()];
      const [arrivals] = await Promise.all([answersOf<number[]>(crowds), publish()]);
      rounds.push({
        "server CPU per delivery, µs": ((cpuMsOf(pids) - cpuMs) * 1_000) / sockets,
        "delivery p50, ms": quantile(arrivals.flat(), 0.5) - sentAt,
        "delivery p99, ms": quantile(arrivals.flat(), 0.99) - sentAt,
        "memory of all servers, MB": kilobytesOf(pids) / 1_024,
        "memory added per socket, kB": (kilobytesOf(pids) - before.kilobytes) / sockets,
        ...connecting,
      });
    },
  };
}

const now = () => Number(process.hrtime.bigint()) / 1e6;

function answersOf<T>(children: readonly ChildProcess[]): Promise<T[]> {
  const signal = AbortSignal.timeout(answerMsMax);
  return Promise.all(children.map(async (child) => (await once(child, "message", { signal }))[0] as T));
}

const kilobytesOf = (pids: readonly number[]) => memoryOf(pids) / 1_024;
