/** Keeps jobs from crowding out the tutor: however many of them run, a student's question waits behind few calls. */
import type { Complete } from "#engines/chat/port.ts";
import { createTurns } from "#engines/turns.ts";
import type { Server } from "../servers/servers.ts";

const limits = { waitingMax: 1_000, busy: "The chat model is busy. Try again in a moment." };
/** The school's own server often answers one call at a time. */
const ownTurns = createTurns({ ...limits, atOnceMax: 1 });
const hostedTurns = createTurns({ ...limits, atOnceMax: 4 });

/** Courses take turns. No one watches a job's answer grow, so it arrives whole. */
export function inBatchTurns(complete: Complete, { isHosted }: Server, courseId: string): Complete {
  const turns = isHosted ? hostedTurns : ownTurns;
  return async function* (completion, signal) {
    yield* await turns.take(courseId, () => Array.fromAsync(complete(completion, signal)));
  };
}
