/** Copies and checks whole database files, each time in a new thread of this process. */
import { createThread } from "#base/workers/thread.ts";
import type { SnapshotWorker } from "./snapshot-tasks.ts";

const program = new URL("./snapshot-worker.ts", import.meta.url);

export const snapshotThread: SnapshotWorker = {
  async copy(from, to) {
    await using thread = createThread<SnapshotWorker>(program);
    return await thread.call("copy", from, to);
  },
  async examine(file) {
    await using thread = createThread<SnapshotWorker>(program);
    return await thread.call("examine", file);
  },
};
