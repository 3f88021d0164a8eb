/**
 * Signed addresses of files, which stay the same for a while. With a new address in every response, browsers could
 * never use their cache.
 */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { linkMs, type TicketedRead } from "#kernel/run/read-tickets.ts";
import { fileUrl } from "./files.ts";

/** A third of an address's life, so that everyone has enough time to use it. */
const reusedMs = linkMs / 3;
const filesMax = 10_000;

/** Returns a function that creates addresses for files in `read`. */
export function cachedFileUrls(
  kernel: Kernel,
  clock: Clock,
): (file: FileReference, read: TicketedRead) => Promise<string> {
  const known = new LRUCache<string, { readonly url: string; readonly until: number }>({ max: filesMax });
  return async (file, read) => {
    const now = clock.now();
    const { operation, input, claims } = read;
    const key = JSON.stringify([file, claims?.sessionId ?? null, operation, input]);
    const cached = known.get(key);
    if (cached !== undefined && now < cached.until) return cached.url;
    const url = await fileUrl({ tokens: kernel.services.tokens, store: kernel.store }, file, read, now);
    known.set(key, { url, until: now + reusedMs });
    return url;
  };
}
