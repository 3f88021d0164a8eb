/**
 * Notices when this process couldn't run, such as during a long garbage collection or while its virtual machine was moved. Requests
 * then wait in the operating system's buffers, and Node can't learn when they came in.
 */

const tickMs = 500;
/** A shorter gap between two ticks is only a busy moment. */
const pauseMsMin = 2 * tickMs;
/** What is read this soon after a pause is taken to have waited through it. */
const catchUpMs = 500;
/** After this long, a page has given up its request and sent it again. */
export const pauseMsMax = 20_000;

/** Turns the time at which a request was read into the earliest at which it can have arrived. Both are milliseconds UTC. */
export type EarliestArrival = (readAt: number) => number;

/** Its timer runs for as long as the process. */
export function watchPauses(clock: {
  now(): number;
  after(delayMs: number, action: () => void): unknown;
}): EarliestArrival {
  let awakeAt = clock.now();
  let pause = { from: 0, until: 0 };
  function noteAwake(): void {
    const now = clock.now();
    // A pause that begins before the process has caught up with the last one continues that one.
    if (now - awakeAt > pauseMsMin)
      pause = { from: awakeAt <= pause.until + catchUpMs ? pause.from : awakeAt, until: now };
    awakeAt = now;
  }
  function tick(): void {
    noteAwake();
    clock.after(tickMs, tick);
  }
  tick();
  return (readAt) => {
    // After a pause, a request can be read before the timer runs.
    noteAwake();
    const hasWaited = readAt > pause.from && readAt <= pause.until + catchUpMs;
    return hasWaited ? Math.max(pause.from, readAt - pauseMsMax) : readAt;
  };
}
