/** The thread that hashes a state. It reads with pauses, so that the disk and the other threads hardly notice. */
import { setTimeout as pause } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { serveThread } from "#base/workers/thread.ts";
import { type HashSteps, holdState } from "./state-hash.ts";

/** Works this long, then rests as long. */
const workMs = 10;

let held: HashSteps | undefined;
let isStopped = false;

const functions = {
  /** Returns the state's entry in the log. */
  hold(databaseFile: string): number {
    const { index, steps } = holdState(databaseFile);
    held = steps;
    return index;
  },
  /** Null if it was stopped. Either way, the database is closed afterward. */
  async hash(): Promise<string | null> {
    const steps = present(held, "a state is held");
    try {
      let restAt = performance.now() + workMs;
      for (let next = steps.next(); !isStopped; next = steps.next()) {
        if (next.done === true) return next.value;
        if (performance.now() < restAt) continue;
        await pause(workMs);
        restAt = performance.now() + workMs;
      }
      return null;
    } finally {
      steps.return("");
    }
  },
  stop(): void {
    isStopped = true;
  },
};
export type HashFunctions = typeof functions;

serveThread(functions);
