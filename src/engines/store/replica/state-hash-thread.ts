/** Hashes a state in a thread of this process. */
import { createThread } from "#base/workers/thread.ts";
import { Unavailable } from "../../errors.ts";
import type { StateHasher } from "./state-hash.ts";
import type { HashFunctions } from "./state-hash-worker.ts";

export const stateHashThread: StateHasher = {
  async hold(databaseFile) {
    const thread = createThread<HashFunctions>(new URL("./state-hash-worker.ts", import.meta.url));
    const index = await thread.call("hold", databaseFile).catch(async (error: unknown) => {
      await thread.end();
      throw error;
    });
    const hash = thread.call("hash").then((found) => {
      if (found === null) throw new Unavailable("the state was released");
      return found;
    });
    // A caller that doesn't wait for the hash need not learn that it failed.
    const ended = hash.catch(() => undefined).then(thread.end);
    return {
      index,
      hash,
      async release() {
        // The thread can finish and end before it gets this call.
        if (thread.isRunning()) thread.call("stop").catch(() => undefined);
        await ended;
      },
    };
  },
};
