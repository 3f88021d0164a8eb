/**
 * Deletes unused blobs and checks the others. Deletion takes three steps, so that no command can use a file that is
 * about to go: mark the row in a command (from then on, commands ask for a new upload), delete the file, delete the
 * row. After a crash, the next run continues.
 *
 * Recent blobs are never deleted, because someone may be about to use them.
 */
import { assert } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { ReplicatedBlobs } from "#engines/blobs/replicated/port.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Log } from "../declare/log.ts";
import type { Schedule } from "../jobs/schedules.ts";
import { type BlobTables, blobGraceMs } from "./blob-holds.ts";

/** How many blobs one run deletes or looks up together. */
const collectChunkMax = 200;
const collectEveryMs = 10 * minuteMs;
/** When to delete a blob that no command has ever used: uploads live for a day, and a call may still be running. */
export const orphanAgeMs = 25 * hourMs;

export interface CollectorDependencies {
  readonly store: Store;
  readonly blobs: BlobStore;
  readonly log: Log;
}

/** The schedule that deletes blobs after the grace period, on all nodes. Runs once in the cluster. */
export function collectSchedule(
  dependencies: CollectorDependencies & {
    readonly replicas: Pick<ReplicatedBlobs, "removeElsewhere"> | null;
  },
): Schedule {
  return {
    name: "collect-blobs",
    everyMs: collectEveryMs,
    async run(now) {
      const { deleted, more } = await collectReleased(dependencies, dependencies.replicas, now);
      if (deleted > 0) dependencies.log("info", "deleted unused files", { deleted });
      return more;
    },
  };
}

/** The schedule that deletes expired uploads, and blobs without a row. */
export function sweepSchedule({ store, blobs, log }: CollectorDependencies): Schedule {
  // Listing a whole bucket takes long and costs money.
  const listEveryMs = blobs.shared === undefined ? 0 : dayMs;
  let listedAt = Number.NEGATIVE_INFINITY;
  return {
    name: "sweep-files",
    everyMs: collectEveryMs,
    async run(now) {
      const uploads = await blobs.expireUploads();
      const isDue = Math.abs(now - listedAt) >= listEveryMs;
      const orphans = isDue ? await collectOrphans(store, blobs, now) : 0;
      if (isDue) listedAt = now;
      if (uploads + orphans > 0) log("info", "deleted unused files", { uploads, orphans });
      return false;
    },
  };
}

async function collectReleased(
  { store, blobs }: CollectorDependencies,
  replicas: Pick<ReplicatedBlobs, "removeElsewhere"> | null,
  now: number,
): Promise<{ deleted: number; more: boolean }> {
  const { value: marked } = await store.write(({ database }) => markCollected(database, now));
  const storedBefore = now - orphanAgeMs;
  let deleted = 0;
  for (const sha256 of marked) if (await blobs.remove(sha256, { storedBefore })) deleted++;
  // Nodes that are away find no row for these files later, and delete them as unused.
  if (marked.length > 0) await replicas?.removeElsewhere(marked, storedBefore);
  // A file that was uploaded again in the meantime is still there, like any new upload.
  if (marked.length > 0) await store.write(({ database }) => forget(database, marked));
  return { deleted, more: marked.length === collectChunkMax };
}

/** Marks blobs after the grace period, and includes those that an earlier run left marked. */
async function markCollected(database: Database, now: number): Promise<string[]> {
  const db = tablesOf<BlobTables>(database);
  const due = await db
    .selectFrom("blobs")
    .select("sha256")
    .where("released_at", "<=", now - blobGraceMs)
    .orderBy("released_at")
    .limit(collectChunkMax)
    .execute();
  const names = due.map(({ sha256 }) => sha256);
  if (names.length === 0) return names;
  const held = await db.selectFrom("blob_holders").select("sha256").where("sha256", "in", names).execute();
  assert(held.length === 0, `the blob ${held[0]?.sha256} is marked as released but still has a holder`);
  await db.updateTable("blobs").set({ collected_at: now }).where("sha256", "in", names).execute();
  return names;
}

async function forget(database: Database, names: readonly string[]): Promise<void> {
  await tablesOf<BlobTables>(database)
    .deleteFrom("blobs")
    .where("sha256", "in", names)
    .where("collected_at", "is not", null)
    .execute();
}

/** Deletes blobs on this node without a row: never used, or deleted elsewhere while this node was away. */
async function collectOrphans(store: Store, blobs: BlobStore, now: number): Promise<number> {
  const storedBefore = now - orphanAgeMs;
  let deleted = 0;
  const sweep = async (names: readonly string[]) => {
    const known = await knownOf(store, names);
    for (const sha256 of names)
      if (!known.has(sha256) && (await blobs.remove(sha256, { storedBefore }))) deleted++;
  };
  let chunk: string[] = [];
  for await (const { sha256, storedAt } of blobs.list()) {
    if (storedAt >= storedBefore) continue;
    chunk.push(sha256);
    if (chunk.length < collectChunkMax) continue;
    await sweep(chunk);
    chunk = [];
  }
  if (chunk.length > 0) await sweep(chunk);
  return deleted;
}

/**
 * Which of these blobs have a row. It's a strong read, because an isolated node could otherwise delete files that others have
 * started to use.
 */
async function knownOf(store: Store, names: readonly string[]): Promise<Set<string>> {
  const { value } = await store.read(
    (database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blobs")
        .select("sha256")
        .where("sha256", "in", names)
        .execute(),
    { strong: true },
  );
  return new Set(value.map(({ sha256 }) => sha256));
}

/** Which of these blobs a row holds. The others count against the limit of the person who uploaded them. */
export async function usedBlobsOf(store: Store, names: readonly string[]): Promise<Set<string>> {
  const used = new Set<string>();
  for (const batch of batchesOf(names, collectChunkMax)) {
    const { value } = await store.read((database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blobs")
        .select("sha256")
        .where("sha256", "in", batch)
        .where("released_at", "is", null)
        .execute(),
    );
    for (const { sha256 } of value) used.add(sha256);
  }
  return used;
}
