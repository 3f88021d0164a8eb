/** The two queues behind one interface. Both sync to disk before they confirm, and keep finished jobs. */

import assert from "node:assert/strict";
import { Queue, Worker } from "bullmq";
import { z } from "zod";
import { systemClock as clock } from "#base/clock.ts";
import { createIdSource } from "#base/ids.ts";
import { systemRandom as random } from "#base/random.ts";
import { openSqliteStore } from "#engines/store/sqlite/open.ts";
import { jobFor } from "#kernel/declare/job.ts";
import type { Services } from "#kernel/declare/services.ts";
import { countOpenJobs } from "#kernel/jobs/job-admin.ts";
import { enqueueJob } from "#kernel/jobs/job-queue.ts";
import { createWorker } from "#kernel/jobs/worker.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { startRedis } from "../redis.ts";

export interface MeasuredQueue {
  /** The processes that do the work. */
  readonly pids: readonly number[];
  add(input: { readonly courseId: string }): Promise<unknown>;
  /** Runs the waiting jobs, which do nothing, until the end of the last one is on disk. */
  drain(count: number, atOnce: number): Promise<void>;
  close(): Promise<void>;
}

const name = "bench.doNothing";

export async function openOurs(folder: string): Promise<MeasuredQueue> {
  const store = await openSqliteStore({ folder });
  await store.migrate(migrationsOf([]));
  const newId = createIdSource(random);
  return {
    pids: [process.pid],
    add(input) {
      const now = clock.now();
      return store.write(({ database }) =>
        enqueueJob(database, { id: newId(now), type: { name }, input, now }),
      );
    },
    async drain(count, runningMax) {
      let runs = 0;
      const job = jobFor<object>()({
        name,
        title: "Do nothing",
        lane: { name: "bench", runningMax },
        inputSchema: z.object({ courseId: z.string() }),
        run: async () => ({ runs: ++runs }),
      });
      // The job uses no services.
      const services = {} as Services;
      const worker = createWorker({
        store,
        jobs: [job],
        services,
        clock,
        random,
        log: console.error,
        leadership: null,
        peers: null,
      });
      worker.start();
      await worker.settle();
      await worker.close();
      assert.deepEqual(
        [runs, (await store.read(countOpenJobs)).value],
        [count, { waiting: 0, running: 0, parked: 0 }],
      );
    },
    close: () => store.close(),
  };
}

export async function openBullMq(folder: string): Promise<MeasuredQueue> {
  const redis = await startRedis({ dir: folder, appendonly: "yes", appendfsync: "always" });
  const connection = { host: "127.0.0.1", port: redis.port };
  const queue = new Queue(name, { connection });
  return {
    pids: [process.pid, redis.pid],
    add: (input) => queue.add(name, input),
    async drain(count, concurrency) {
      let runs = 0;
      let completed = 0;
      const worker = new Worker(name, async () => ({ runs: ++runs }), { connection, concurrency });
      await new Promise<void>((resolve) => worker.on("completed", () => ++completed === count && resolve()));
      await worker.close(true);
      assert.deepEqual([runs, await queue.count()], [count, 0]);
    },
    async close() {
      await queue.close();
      await redis.stop();
    },
  };
}
