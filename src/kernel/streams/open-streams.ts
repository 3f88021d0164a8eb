/** The streams that this process is answering. Each one ends: by its client, at its deadline, or with the node. */
import type { Clock } from "#base/clock.ts";
import { type Bus, everyNode } from "#engines/bus/port.ts";
import { Refusal, Unavailable } from "../declare/errors.ts";

/** How many streams one person can have open in one process. */
export const streamsPerCallerMax = 8;
/** How long streams can go on when the node stops. */
export const drainMsMax = 3_000;
/** How long we wait for a handler to clean up after its stream has ended. */
export const cleanUpMsMax = 2_000;

const stopTopic = everyNode("stopped-streams");

export interface StreamOptions {
  readonly caller: string;
  readonly deadlineMs: number;
  /** Aborted when the client leaves. */
  readonly signal: AbortSignal | undefined;
  /** With a key, `stop` ends the stream instead of `signal`. */
  readonly stopKey: string | undefined;
  /** Ends the handler. Must not reject. */
  readonly cleanUp: () => Promise<unknown>;
}

export interface OpenStreams {
  /** Counts a stream until the returned controller is aborted. Its reason is the error for the client. */
  add(options: StreamOptions): AbortController;
  /** Ends the caller's streams with this key. The request to stop can reach any node. */
  stop(caller: string, stopKey: string): void;
  /** Refuses new streams, gives the others a moment to finish, and ends them. */
  drain(): Promise<void>;
}

/** Starts with no streams. */
export function createOpenStreams(clock: Clock, bus: Bus): OpenStreams {
  const open = new Set<{
    caller: string;
    stopKey: string | undefined;
    life: AbortController;
    ended: Promise<unknown>;
  }>();
  let isDraining = false;
  const stopListening = bus.listen(stopTopic, (message) => {
    const { caller, stopKey } = message as { caller: string; stopKey: string };
    for (const each of open)
      if (each.caller === caller && each.stopKey === stopKey) each.life.abort(canceled());
  });
  return {
    stop: (caller, stopKey) => bus.send(`${bus.node}/streams`, stopTopic, { caller, stopKey }),
    add({ caller, deadlineMs, signal, stopKey, cleanUp }) {
      if (isDraining) throw stopping();
      if (signal?.aborted === true) throw canceled();
      if ([...open].filter((each) => each.caller === caller).length >= streamsPerCallerMax)
        throw new Refusal("rate_limited", "You have too many answers in progress. Wait for one, or stop it.");
      const life = new AbortController();
      const ended = Promise.withResolvers<unknown>();
      const stream = { caller, stopKey, life, ended: ended.promise };
      open.add(stream);
      const cancel = () => life.abort(canceled());
      if (stopKey === undefined) signal?.addEventListener("abort", cancel);
      const stopDeadline = clock.after(deadlineMs, () =>
        life.abort(new Refusal("deadline_exceeded", "This took too long and was stopped.")),
      );
      life.signal.addEventListener("abort", async () => {
        stopDeadline();
        signal?.removeEventListener("abort", cancel);
        // A handler that ignores its signal may never end.
        const stopWaiting = clock.after(cleanUpMsMax, () => ended.resolve(null));
        void cleanUp().then(ended.resolve);
        await ended.promise;
        stopWaiting();
        open.delete(stream);
      });
      return life;
    },
    async drain() {
      isDraining = true;
      const stopWaiting = clock.after(drainMsMax, () => {
        for (const { life } of open) life.abort(stopping());
      });
      await Promise.all([...open].map(({ ended }) => ended));
      stopWaiting();
      stopListening();
    },
  };
}

function stopping(): Unavailable {
  return new Unavailable("The server is stopping. Try again.");
}

function canceled(): Unavailable {
  return new Unavailable("This was stopped because no one was waiting for it anymore.");
}
