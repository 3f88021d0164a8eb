/** A refused caller tries again and again. We log that once a minute, not every time. */
import type { Clock } from "#base/clock.ts";
import type { PeerLog } from "./trust/handshake.ts";

const quietMs = 60_000;
const sentencesMax = 1_000;

/** Logs each sentence as a warning, unless it was logged a short time ago. */
export function createComplaints(clock: Clock, log: PeerLog): (sentence: string, from: string) => void {
  const quietUntil = new Map<string, number>();
  return (sentence, from) => {
    const now = clock.monotonic();
    if ((quietUntil.get(sentence) ?? 0) > now) return;
    if (quietUntil.size >= sentencesMax) quietUntil.clear();
    quietUntil.set(sentence, now + quietMs);
    log("warn", sentence, { from });
  };
}
