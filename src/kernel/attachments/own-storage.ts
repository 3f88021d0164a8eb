/**
 * The limit for files that students can add. Each person has their own, because with the course's limit one student
 * could block everyone else.
 */
import { Refusal } from "../declare/errors.ts";

const ownBytesMax = 1_000_000_000;

/** What operations with this limit declare. */
export const ownStorageRefusals = { own_storage_full: "too_large" } as const;

/** How the refusal reads. */
export interface OwnStorage {
  /** Which files count: "Your files in this quiz". */
  readonly files: string;
  /** What the person can do, as a sentence. */
  readonly advice: string;
}

/** Refuses if `bytes` are more than one person may store. `bytesNeeded` raises the limit for large work. */
export function requireOwnStorage(bytes: number, { files, advice }: OwnStorage, bytesNeeded = 0): void {
  const bytesMax = Math.max(ownBytesMax, bytesNeeded);
  if (bytes <= bytesMax) return;
  const limit = `${Math.floor(bytesMax / 1e9)} GB`;
  throw new Refusal("own_storage_full", `${files} have reached the limit of ${limit}. ${advice}`, {
    kind: ownStorageRefusals.own_storage_full,
  });
}
