/**
 * What a node takes at rest, and its memory at the peak while everyone opens their pages (Linux). The school is that of
 * `npm run seed -- --size 300`. With `--against`, the two versions take turns.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { cpuMsOf, memoryOf, memoryPeakOf } from "./cluster/figures.ts";
import { type Side, withSides } from "./crowd/nodes.ts";
import { Users } from "./crowd/users.ts";
import type { BenchOptions } from "./run.ts";
import { sizeOf } from "./school/seed.ts";

const mebibytes = (bytes: number) => `${Math.round(bytes / 1024 ** 2)} MiB`;

export async function bench(options: BenchOptions): Promise<void> {
  const { sample, rounds, print } = options;
  const [size, restMs] = sample ? [sizeOf(60), 1_000] : [sizeOf(300), 60_000];
  const users = Math.floor(size.people * 0.9);
  await withSides({ ...options, users, size, processes: 1, serverUrl: null }, async (sides) => {
    await sleep(restMs / 2);
    // In some of these, V8 collects the garbage of the start, which takes more CPU than all the rest.
    for (let period = 0; period < (sample ? 1 : 4); period++)
      for (const line of await Promise.all(sides.map((side) => atRest(side, restMs)))) print(line);
    // Forgets the peak of the start, when the school was indexed (proc_pid_clear_refs(5)).
    for (const { node } of sides) writeFileSync(`/proc/${node.pid}/clear_refs`, "5");
    for (let round = 0; round < rounds; round++) for (const side of sides) await openPages(side);
    for (const { name, node } of sides)
      print(`${name}: ${mebibytes(memoryPeakOf(node.pid))} at the peak, with ${users} pages open`);
  });
}

async function atRest({ name, node: { pid } }: Side, durationMs: number): Promise<string> {
  const [cpuMs, wakeUps] = [cpuMsOf([pid]), wakeUpsOf(pid)];
  await sleep(durationMs);
  const perSecond = (amount: number) => ((1_000 * amount) / durationMs).toFixed(1);
  return (
    `${name}: at rest ${mebibytes(memoryOf([pid]))}, and in a second ` +
    `${perSecond(cpuMsOf([pid]) - cpuMs)} ms of CPU and ${perSecond(wakeUpsOf(pid) - wakeUps)} wake-ups`
  );
}

/** How often the threads of a process have gone to sleep. */
function wakeUpsOf(pid: number): number {
  const ofThread = (id: string) =>
    /^voluntary_ctxt_switches:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/task/${id}/status`, "latin1"))?.[1];
  return readdirSync(`/proc/${pid}/task`).reduce((sum, id) => sum + Number(ofThread(id)), 0);
}

async function openPages({ node, users }: Side): Promise<void> {
  const crowd = new Users();
  await crowd.add(node.url, users);
  for (const action of ["course", "read", "home"] as const) await crowd.doOnce(action);
  const [failure] = (await crowd.take()).failures;
  await crowd.keep(0);
  if (failure !== undefined) throw new Error(failure);
}
