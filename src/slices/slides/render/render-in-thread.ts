/** Renders in a new thread, so that the node keeps answering and gets the memory back afterward. */
import { addAbortListener } from "node:events";
import { createThread } from "#base/workers/thread.ts";
import type { Rendered, RenderTask } from "./render.ts";
import type { RenderFunctions } from "./render-worker.ts";

export async function renderInThread(
  task: RenderTask,
  signal: AbortSignal,
  onProgress: (slidesDone: number) => void,
): Promise<Rendered> {
  const program = new URL("./render-worker.ts", import.meta.url);
  await using thread = createThread<RenderFunctions>(program, { heapMebibytesMax: 1024, onProgress });
  const aborted = Promise.withResolvers<never>();
  using _listening = addAbortListener(signal, () => aborted.reject(signal.reason));
  return await Promise.race([thread.call("render", task), aborted.promise]);
}
