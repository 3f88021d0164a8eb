/** Slows down large transfers, so that a leader that sends a snapshot still has most of its time for commands. */
import type { Clock } from "#base/clock.ts";

/** Shorter pauses are combined. */
const pauseMsMin = 5;

/** Passes `chunks` on at no more than `bytesPerSecond`. If the reader was slower, it does not catch up. */
export async function* paced<Chunk extends Uint8Array>(
  chunks: AsyncIterable<Chunk>,
  bytesPerSecond: number,
  clock: Clock,
): AsyncGenerator<Chunk> {
  let dueAt = clock.monotonic();
  for await (const chunk of chunks) {
    yield chunk;
    const now = clock.monotonic();
    dueAt = Math.max(dueAt, now - pauseMsMin) + (chunk.length / bytesPerSecond) * 1_000;
    const aheadMs = dueAt - now;
    if (aheadMs >= pauseMsMin) await new Promise<void>((resolve) => clock.after(aheadMs, resolve));
  }
}
