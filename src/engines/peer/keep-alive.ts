/**
 * Notices connections that are dead although no one closed them: the other machine lost power, a cable was cut, or one
 * direction is broken. Both ends ping each other.
 */
import type { Http2Session } from "node:http2";
import type { Clock } from "#base/clock.ts";
import { hangUp } from "#base/net/hang-up.ts";

export interface KeepAliveTiming {
  readonly pingEveryMs: number;
  /** Closes the connection after this many rounds in which nothing arrived. */
  readonly roundsMax: number;
}

export const keepAliveTiming: KeepAliveTiming = { pingEveryMs: 250, roundsMax: 6 };

/**
 * Pings until the session closes, and destroys it if the other end is silent. Counts rounds, not time, so that a
 * process that was suspended first reads what arrived in the meantime.
 */
export function keepAlive(
  session: Http2Session,
  clock: Clock,
  timing: KeepAliveTiming,
  onRoundTrip: (durationMs: number) => void,
): void {
  let silentRounds = 0;
  let bytesSeen = 0;
  let isWaiting = false;
  let cancel = () => {};
  const round = () => {
    // Node may have destroyed the session while its socket still waits for the other end. Nothing else would close that socket.
    if (session.destroyed) return hangUp(session);
    // A large message delays the answer, so anything that arrives counts as a sign of life.
    const bytesRead = session.socket?.bytesRead ?? 0;
    silentRounds = bytesRead === bytesSeen ? silentRounds + 1 : 0;
    bytesSeen = bytesRead;
    if (silentRounds >= timing.roundsMax) {
      hangUp(session, new Error(`no sign of life for ${timing.roundsMax * timing.pingEveryMs} ms`));
      return;
    }
    if (!isWaiting) {
      isWaiting = session.ping((error, durationMs) => {
        isWaiting = false;
        if (error === null) onRoundTrip(durationMs);
      });
    }
    cancel = clock.after(timing.pingEveryMs, round);
  };
  session.on("close", () => cancel());
  round();
}
