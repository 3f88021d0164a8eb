/**
 * The limit for files that students can add. Each person has their own, because with the course's limit one student
 * could block everyone else.
 */
import { Refusal } from "../declare/errors.ts";

/** What operations with this limit declare. */
export const ownStorageRefusals = { own_storage_full: "too_large" } as const;

/** How the refusal reads. */
export interface OwnStorage {
  /** Which files count: "Your files in this quiz". */
  readonly files: string;
  /** What the person can do, as a sentence. */
  readonly advice: string;
}

/** Refuses if `bytes` are more than `bytesMax`, which the school sets. */
export function requireOwnStorage(bytes: number, bytesMax: number, { files, advice }: OwnStorage): void {
  if (bytes <= bytesMax) return;
  const limit = bytesMax < 1e9 ? `${Math.floor(bytesMax / 1e6)} MB` : `${Math.floor(bytesMax / 1e8) / 10} GB`;
  throw new Refusal("own_storage_full", `${files} have reached the limit of ${limit}. ${advice}`, {
    kind: ownStorageRefusals.own_storage_full,
  });
}
