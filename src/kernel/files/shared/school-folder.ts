/**
 * The school's own folder in a bucket. Lyceum touches nothing outside it.
 *
 *     blobs/ab/cd/<sha256>    chunks/<upload>.<sha256>    claims/<school>.<copy>
 *
 * A claim is an empty object that running nodes renew. It shows a node that it sees the same storage as the others. It
 * also shows when a restored copy of the database uses the same files. Then neither deletes any, because each would
 * take the other's new files for unused ones.
 */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import type { Clock } from "#base/clock.ts";
import { uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { Bucket } from "#engines/blobs/bucket/port.ts";
import { StorageUnavailable } from "#engines/blobs/port.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { copyIdOf } from "../../access/restored-copy.ts";
import { type SharedTables, sharedRows } from "./tables.ts";

/** A copy that hasn't run for this long no longer keeps the others from deleting. */
const claimLifetimeMs = 30 * dayMs;
const renewEveryMs = 60_000;

/** The storage works, but the school's files are somewhere else. */
export class WrongStorage extends StorageUnavailable {
  constructor(here: string, there: string) {
    super(
      `This node doesn't see the school's files. It looks in ${here}, but they were stored in ${there}. ` +
        "All nodes must use the same storage: give them the same LYCEUM_BLOBS_URL. To put the files somewhere else, use lyceum move.",
      { message: "This server can't reach the school's files. Ask an admin to run lyceum doctor." },
    );
  }
}

export interface Keys {
  readonly blobs: string;
  readonly chunks: string;
  readonly claims: string;
  readonly ownClaim: string;
  blob(sha256: string): string;
  chunk(uploadId: string, sha256: string): string;
}

export interface SchoolFolder {
  /** Sets the folder up at its first use. Throws `StorageUnavailable` or `WrongStorage`, until the cause is gone. */
  keys(): Promise<Keys>;
  /** The keys of other databases' claims. Nothing may be deleted while there are any. Renews this school's claim. */
  otherClaims(): Promise<readonly string[]>;
}

export interface FolderDependencies {
  readonly store: Pick<Store, "read" | "write" | "history" | "origin">;
  readonly bucket: Bucket;
  readonly clock: Clock;
  readonly random: Random;
}

type School = Pick<Store, "read" | "history" | "origin">;

export function schoolFolder(dependencies: FolderDependencies): SchoolFolder {
  const { store, bucket, clock } = dependencies;
  let opening: Promise<Keys> | null = null;
  let seen: { readonly at: number; readonly others: readonly string[] } | null = null;

  /**
   * Finds or sets up the school's folder. If the school has files but the storage has none of them, the settings are wrong, so it
   * throws.
   */
  async function open(): Promise<Keys> {
    const known = await findFolder(store, bucket);
    if (known !== null) return known;
    const inUse = await sharedRows(store).read((db) =>
      db.selectFrom("blobs").select("sha256").where("released_at", "is", null).limit(20).execute(),
    );
    const found = await Promise.all(inUse.map(({ sha256 }) => bucket.stat(blobKey(sha256))));
    if (found.length > 0 && found.every((each) => each === null))
      throw new WrongStorage(bucket.location, "the data folder of the node that received them");
    await setUpFolder(dependencies);
    return open();
  }

  function keys(): Promise<Keys> {
    opening ??= open().catch((error: unknown) => {
      opening = null;
      throw error;
    });
    return opening;
  }

  return {
    keys,
    async otherClaims() {
      if (seen === null || clock.monotonic() - seen.at >= renewEveryMs) {
        await claim(bucket, await keys());
        seen = { at: clock.monotonic(), others: await otherClaimsIn(bucket, await keys()) };
      }
      return seen.others;
    },
  };
}

/** Gives the school a new folder. The claim comes first, so that a node that finds the row also finds the claim. */
export async function setUpFolder({ store, bucket, clock, random }: FolderDependencies): Promise<void> {
  const schoolId = uuidv7(clock.now(), random);
  const keys = keysIn(bucket, store, schoolId);
  await bucket.create();
  await claim(bucket, keys);
  await sharedRows(store).write((db) =>
    db
      .insertInto("blob_storage")
      .values({ only_row: 1, school_id: schoolId, location: bucket.location })
      .onConflict((conflict) => conflict.doNothing())
      .execute(),
  );
  // Another node was faster.
  if ((await recordedStorage(store))?.school_id !== schoolId) await bucket.remove(keys.ownClaim);
}

function claim(bucket: Bucket, { ownClaim }: Keys): Promise<void> {
  return bucket.put(ownClaim, { bytes: 0, sha256: hash("sha256", ""), open: () => Readable.from([]) });
}

/** Null if the school has never used shared storage. Throws `WrongStorage` if its folder isn't in this bucket. */
export async function findFolder(store: School, bucket: Bucket): Promise<Keys | null> {
  const recorded = await recordedStorage(store);
  if (recorded === undefined) return null;
  const { school_id: schoolId, location } = recorded;
  const keys = keysIn(bucket, store, schoolId);
  const claims = await Array.fromAsync(bucket.list(keys.claims));
  if (claims.some(({ key }) => key.startsWith(keys.claims + schoolId))) return keys;
  throw new WrongStorage(
    bucket.location,
    location === bucket.location ? "another place with that name" : location,
  );
}

export async function otherClaimsIn(bucket: Bucket, keys: Keys): Promise<string[]> {
  const claims = await Array.fromAsync(bucket.list(keys.claims));
  // Only the storage's clock counts, however wrong this node's is.
  const now = Math.max(...claims.map(({ storedAt }) => storedAt));
  return claims
    .filter(({ key, storedAt }) => !key.startsWith(keys.ownClaim) && now - storedAt < claimLifetimeMs)
    .map(({ key }) => key);
}

/** Where the school's files are, or undefined if it has never used shared storage. */
export async function recordedStorage(store: Pick<Store, "read">) {
  const { value } = await store.read(
    (database) => tablesOf<SharedTables>(database).selectFrom("blob_storage").selectAll().executeTakeFirst(),
    { strong: true },
  );
  return value;
}

/** Inside the school's folder. A node that keeps its own files has them at the same paths. */
export function blobKey(sha256: string): string {
  return `blobs/${sha256.slice(0, 2)}/${sha256.slice(2, 4)}/${sha256}`;
}

function keysIn(bucket: Bucket, store: School, schoolId: string): Keys {
  const prefix = bucket.prefixOf(schoolId);
  return {
    blobs: `${prefix}blobs/`,
    chunks: `${prefix}chunks/`,
    claims: `${prefix}claims/`,
    ownClaim: `${prefix}claims/${schoolId}.${store.origin === null ? "original" : copyIdOf(store)}`,
    blob: (sha256) => prefix + blobKey(sha256),
    chunk: (uploadId, sha256) => `${prefix}chunks/${uploadId}.${sha256}`,
  };
}
