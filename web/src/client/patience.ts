/**
 * How long the page retries automatically while it can't reach the school. Another node takes over, or a new leader is
 * elected, within seconds. A server that restarts needs up to a minute. Only then do we ask people to act.
 */

/** The pauses between the attempts of a call: one minute in total. */
export const callPausesMs: readonly number[] = [
  400, 800, 1_600, 3_200, 6_000, 8_000, 8_000, 8_000, 8_000, 8_000, 8_000,
];

/** Varies `ms` a little, so that not all pages of a school reconnect at the same moment. */
export function spread(ms: number): number {
  return ms * (0.75 + Math.random() / 2);
}

/** Waits. Rejects as soon as `signal` is aborted. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, ms);
    signal?.addEventListener("abort", () => {
      clearTimeout(timer);
      reject(signal.reason);
    });
  });
}
