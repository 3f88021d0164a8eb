/**
 * What encryption costs: the same file through two servers over HTTP, of which one stores it plain, as older versions
 * did. They alternate. On a busy machine, the server's CPU time says more than the speed.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { answerOf, download, seconds, upload, writeNoise } from "./blobs.ts";
import { median } from "./cluster/figures.ts";
import type { BenchOptions } from "./run.ts";

const mebibyte = 1024 ** 2;
const seeks = 100;
const seekBytes = 100_000;

interface Cost {
  readonly ms: number;
  readonly cpuMs: number;
}

export async function bench({ rounds, sample, print }: BenchOptions): Promise<void> {
  const bytes = (sample ? 32 : 256) * mebibyte;
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-encryption-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const source = join(folder, "source");
  await writeNoise(source, bytes);
  const servers = [await startServer("plain", cleanUp), await startServer("encrypted", cleanUp)];
  // The first round warms up.
  for (let round = 0; round <= rounds; round++)
    for (const { url, ask, measure, costs } of servers) {
      let id = "";
      await measure("upload", async () => {
        id = await upload(url, source, bytes);
      });
      const { path } = await ask<{ path: string }>({ address: id });
      await measure("download", () => download(url + path, bytes));
      await measure(`${seeks} ranges of ${seekBytes / 1_000} kB`, async () => {
        for (let seek = 0; seek < seeks; seek++) {
          const start = Math.floor((seek / seeks) * bytes);
          await download(url + path, seekBytes, { range: `bytes=${start}-${start + seekBytes - 1}` });
        }
      });
      await ask({ remove: id });
      if (round === 0) costs.clear();
    }
  print(`${bytes / mebibyte} MiB, medians of ${rounds} rounds`);
  for (const { name, costs } of servers)
    for (const [work, each] of costs) {
      const [ms, cpuMs] = [median(each.map((cost) => cost.ms)), median(each.map((cost) => cost.cpuMs))];
      print(`${name}, ${work}: ${ms.toFixed(0)} ms, ${cpuMs.toFixed(0)} ms of the server's CPU`);
    }
}

async function startServer(name: "plain" | "encrypted", cleanUp: AsyncDisposableStack) {
  const server = fork(join(import.meta.dirname, "blobs/server.ts"), [name]);
  cleanUp.defer(async () => {
    const ended = once(server, "exit");
    server.disconnect();
    await ended;
  });
  const { url } = (await answerOf(server)) as { url: string };
  const costs = new Map<string, Cost[]>();
  async function ask<Answer>(question: object): Promise<Answer> {
    server.send(question);
    return (await answerOf(server)) as Answer;
  }
  const cpuMs = async () => (await ask<Cost>({ cpu: true })).cpuMs;
  async function measure(label: string, work: () => Promise<void>): Promise<void> {
    const before = await cpuMs();
    const ms = 1_000 * (await seconds(work));
    costs.set(label, [...(costs.get(label) ?? []), { ms, cpuMs: (await cpuMs()) - before }]);
  }
  return { name, url, ask, measure, costs };
}
