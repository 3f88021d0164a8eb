/** Renders in a new thread, so that the node keeps answering and gets the memory back afterward. */
import { on } from "node:events";
import { Worker } from "node:worker_threads";
import type { Rendered, RenderTask } from "./render.ts";

export async function renderInThread(
  task: RenderTask,
  signal: AbortSignal,
  onProgress: (slidesDone: number) => void,
): Promise<Rendered> {
  const worker = new Worker(new URL("./render-worker.ts", import.meta.url), {
    workerData: task,
    resourceLimits: { maxOldGenerationSizeMb: 1024 },
  });
  try {
    for await (const [message] of on(worker, "message", { signal, close: ["exit"] })) {
      if (typeof message !== "number") return message as Rendered;
      onProgress(message);
    }
    throw new Error("The thread ended without a file.");
  } finally {
    // An error without a listener would end the node.
    await worker.on("error", () => {}).terminate();
  }
}
