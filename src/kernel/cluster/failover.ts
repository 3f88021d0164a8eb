/**
 * A change of leader is a short pause, not an error: requests are retried inside the server until they succeed or time
 * runs out. Only requests that surely weren't done, or that are safe to repeat, are retried: reads, and commands with
 * an idempotency key.
 */
import type { Clock } from "#base/clock.ts";
import { hourMs } from "#base/time-units.ts";
import { NotLeader, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import type { Leadership } from "./leadership.ts";

/** How long a request waits for a leader. */
export const failoverMsMax = 10_000;
const pauseMsMin = 5;
const pauseMsMax = 250;

export interface FailoverDependencies {
  readonly clock: Clock;
  readonly leadership: Leadership;
  /** For a command of high priority, such as a submission. Its time in a leader's queue doesn't count toward `failoverMsMax`. */
  readonly isPatient?: boolean;
}

/** Repeats `attempt` until it returns something other than a change of leader, time runs out, or no one is waiting. */
export async function throughFailover<T>(
  { clock, leadership, isPatient = false }: FailoverDependencies,
  signal: AbortSignal | undefined,
  attempt: (msLeft: number) => Promise<T>,
): Promise<T> {
  let giveUpAt = clock.monotonic() + failoverMsMax;
  // A leader that saves nothing for this long is broken, even if it still sends heartbeats.
  const latestAt = clock.monotonic() + hourMs;
  let unknown: OutcomeUnknown | null = null;
  for (let pauseMs = pauseMsMin; ; pauseMs = Math.min(pauseMs * 2, pauseMsMax)) {
    const beganAt = clock.monotonic();
    try {
      return await attempt(Math.max(1, (isPatient ? latestAt : giveUpAt) - beganAt));
    } catch (error) {
      // This attempt did nothing, but an earlier one may still count.
      if (!passes(error)) throw unknown !== null && error instanceof Unavailable ? asFinal(unknown) : error;
      if (error instanceof OutcomeUnknown) unknown = error;
      if (isPatient) giveUpAt = Math.min(latestAt, giveUpAt + clock.monotonic() - beganAt);
      if (signal?.aborted === true) throw abandoned(error);
      if (clock.monotonic() + pauseMs >= giveUpAt) throw reasonOf(error);
      await leadership.changed(pauseMs, signal);
    }
  }
}

/** Whether the error only means that the leader is changing. */
export function passes(error: unknown): boolean {
  return error instanceof NotLeader || error instanceof OutcomeUnknown;
}

/** The same error, but it isn't retried: the client decides. */
export function asFinal({ message, retryAfterMs, cause }: OutcomeUnknown): Unavailable {
  return new Unavailable(message, { retryAfterMs, cause });
}

/** The underlying reason, if the leader couldn't be reached. */
function reasonOf(error: unknown): unknown {
  return error instanceof NotLeader && error.cause instanceof Unavailable ? error.cause : error;
}

function abandoned(cause: unknown): Unavailable {
  return new Unavailable("This wasn't retried because no one was waiting for the response anymore.", {
    cause,
  });
}
