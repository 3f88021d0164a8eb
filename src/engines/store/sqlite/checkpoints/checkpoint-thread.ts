/** Makes checkpoints in a thread. If the thread dies, a new one starts. */
import { createThread } from "#base/workers/thread.ts";
import type { CheckpointFunctions } from "./checkpoint-worker.ts";
import type { CheckpointWorker } from "./checkpointer.ts";

export function startCheckpointThread(databaseFile: string, databaseFd: number): CheckpointWorker {
  const thread = createThread<CheckpointFunctions>(new URL("./checkpoint-worker.ts", import.meta.url), {
    data: { databaseFile, databaseFd },
  });
  return { checkpoint: () => thread.call("checkpoint"), close: thread.end };
}
