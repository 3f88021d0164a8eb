/** Long calculations share their thread with requests and Raft's heartbeats. */
import { setImmediate as nextTurn } from "node:timers/promises";

const turnMsMax = 8;

export type Pause = () => Promise<void>;

/** A function to await between small steps. It lets others run when it's time, and throws once `signal` is aborted. */
export function pacer(signal?: AbortSignal): Pause {
  let since = performance.now();
  return async () => {
    signal?.throwIfAborted();
    if (performance.now() - since < turnMsMax) return;
    await nextTurn();
    since = performance.now();
  };
}
