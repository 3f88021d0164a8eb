/**
 * Starting a worker and loading its program takes 0.1 to 1 s of CPU, which is often more than its work. So a worker that
 * is no longer needed is kept for a minute, in case the same program is needed again, as for the next crawl.
 */
import type { Worker } from "node:worker_threads";

const waitMs = 60_000;

/** For each program's address: its waiting workers, each with the timer that ends it. */
const spares = new Map<string, Map<Worker, NodeJS.Timeout>>();

/** Keeps an idle worker for `takeSpare`. It doesn't keep the process alive. */
export function keepSpare(program: URL, worker: Worker): void {
  const waiting = spares.get(program.href) ?? new Map<Worker, NodeJS.Timeout>();
  spares.set(program.href, waiting);
  const end = () => {
    waiting.delete(worker);
    void worker.terminate();
  };
  waiting.set(worker, setTimeout(end, waitMs).unref());
}

/** A worker that runs this program, without the listeners of its last user. Null if none is waiting. */
export function takeSpare(program: URL): Worker | null {
  const waiting = spares.get(program.href);
  for (const [worker, timer] of waiting ?? []) {
    waiting?.delete(worker);
    clearTimeout(timer);
    // A worker that has ended has no id.
    if (worker.threadId === -1) continue;
    for (const event of ["message", "error", "exit"]) worker.removeAllListeners(event);
    return worker;
  }
  return null;
}
