/** The program of the threads in which the pairs are compared, so that each core can work on one. */
import { present } from "#base/assert.ts";
import { serveThread } from "#base/workers/thread.ts";
import { leaksOf } from "./pair.ts";
import { control, pairs } from "./pairs.ts";

/** A pair has functions, which can't be sent to a thread. So it's named by its key in `pairs`, or null for `control`. */
const functions = {
  leaksOf: (who: string | null) => leaksOf(who === null ? control : present(pairs[who], who)),
};
export type PairFunctions = typeof functions;

serveThread(functions);
