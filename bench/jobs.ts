/**
 * Jobs per second, next to BullMQ on Redis with `appendfsync always`: one node each, and jobs that do nothing. Needs
 * `redis-server` on the path.
 */

import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cpuMsOf, median, milliseconds, perSecond } from "./cluster/figures.ts";
import { type MeasuredQueue, openBullMq, openOurs } from "./jobs/queues.ts";
import { hasRedis } from "./redis.ts";

const courses = 20;

interface Options {
  readonly rounds: number;
  readonly sample: boolean;
  readonly print: (line: string) => void;
}

export async function bench(options: Options): Promise<void> {
  if (!hasRedis()) return options.print("skipped: redis-server isn't installed");
  const folder = fs.mkdtempSync(join(tmpdir(), "lyceum-bench-jobs-"));
  const ours = await openOurs(join(folder, "store"));
  const theirs = await openBullMq(folder);
  try {
    for (const atOnce of [4, 64]) await compare({ ours, theirs }, atOnce, options);
  } finally {
    await Promise.all([ours.close(), theirs.close()]);
    fs.rmSync(folder, { recursive: true });
  }
}

type Side = "ours" | "theirs";

async function compare(
  queues: Record<Side, MeasuredQueue>,
  atOnce: number,
  { rounds, sample, print }: Options,
) {
  const count = sample ? 1_000 : 10_000;
  const figures: Record<Side, Awaited<ReturnType<typeof measure>>[]> = { ours: [], theirs: [] };
  const order: Side[] = ["ours", "theirs"];
  for (const side of order) await measure(queues[side], count / 10, atOnce);
  for (let round = 0; round < rounds; round++)
    for (const side of order.reverse()) figures[side].push(await measure(queues[side], count, atOnce));
  for (const phase of ["enqueue", "run"] as const) {
    const of = (side: Side, figure: "rate" | "cpuMs") => figures[side].map((each) => each[phase][figure]);
    const show = (side: Side) =>
      `${perSecond(median(of(side, "rate")))} (${milliseconds(median(of(side, "cpuMs")))} CPU each)`;
    const ratio = median(of("ours", "rate").map((rate, round) => rate / (of("theirs", "rate")[round] ?? 0)));
    print(
      `${phase}, ${atOnce} at once: Lyceum ${show("ours")}, BullMQ ${show("theirs")}, ratio ${ratio.toFixed(2)}`,
    );
  }
}

async function measure(queue: MeasuredQueue, count: number, atOnce: number) {
  async function timed(work: () => Promise<unknown>) {
    const cpuBefore = cpuMsOf(queue.pids);
    const start = performance.now();
    await work();
    return {
      rate: (count * 1_000) / (performance.now() - start),
      cpuMs: (cpuMsOf(queue.pids) - cpuBefore) / count,
    };
  }
  let added = 0;
  const client = async () => {
    while (added < count) await queue.add({ courseId: `course-${added++ % courses}` });
  };
  return {
    enqueue: await timed(() => Promise.all(Array.from({ length: atOnce }, client))),
    run: await timed(() => queue.drain(count, atOnce)),
  };
}
