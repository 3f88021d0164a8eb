/** Runs the checkpoint worker in a thread, one request at a time. If the thread dies, a new one starts. */
import { Worker } from "node:worker_threads";
import { fromSent } from "../connection.ts";
import type { CheckpointAnswer } from "./checkpoint-worker.ts";
import type { CheckpointWorker } from "./checkpointer.ts";

export function startCheckpointThread(databaseFile: string, databaseFd: number): CheckpointWorker {
  let thread: Worker | null = null;
  let asked: { resolve: (durable: number | null) => void; reject: (error: unknown) => void } | null = null;

  const start = () => {
    const worker = new Worker(new URL("./checkpoint-worker.ts", import.meta.url), {
      workerData: { databaseFile, databaseFd },
    });
    worker.unref();
    worker.on("message", ({ durable, error }: CheckpointAnswer) => {
      if (error === null) asked?.resolve(durable);
      else asked?.reject(fromSent(error));
    });
    worker.on("error", (error) => {
      thread = null;
      asked?.reject(error);
    });
    return worker;
  };

  return {
    checkpoint() {
      thread ??= start();
      const { promise, resolve, reject } = Promise.withResolvers<number | null>();
      asked = { resolve, reject };
      thread.postMessage("checkpoint");
      return promise;
    },
    async close() {
      await thread?.terminate();
    },
  };
}
