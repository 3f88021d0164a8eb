/**
 * Checks the blobs in use: each run reads a few of this node's files again. Damaged or missing files are fetched from
 * another node. If no node has them, the log tells the admins while a backup still does, before a student notices.
 */

import { minuteMs } from "#base/time-units.ts";
import { BlobError, type BlobStat, type Blobs, StorageUnavailable } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Log } from "../declare/log.ts";
import { convertFile } from "../encryption/conversion.ts";
import type { Schedule } from "../jobs/schedules.ts";
import type { BlobTables } from "./blob-holds.ts";

const scrubEveryMs = 10 * minuteMs;
/** A run reads at least one blob, and continues up to these limits. */
const scrubBytesMax = 256 * 1024 ** 2;
const scrubBlobsMax = 100;

/** The schedule that reads blobs again, in the order of their names, over and over. */
export function scrubSchedule(dependencies: {
  readonly store: Store;
  readonly blobs: Blobs;
  readonly log: Log;
}): Schedule {
  const { store, blobs, log } = dependencies;
  let after = "";
  return {
    name: "scrub-blobs",
    everyMs: scrubEveryMs,
    async run() {
      const { value: rows } = await store.read((database) => blobsInUse(database, after));
      let bytesRead = 0;
      for (const { sha256, bytes } of rows) {
        if (bytesRead >= scrubBytesMax) return false;
        await look({ blobs, log }, { sha256, bytes });
        after = sha256;
        bytesRead += bytes;
      }
      if (rows.length < scrubBlobsMax) after = "";
      return false;
    },
  };
}

/** Reads a blob and repairs it if needed. If that isn't possible, the next round tries again. */
async function look(
  { blobs, log }: { readonly blobs: Blobs; readonly log: Log },
  blob: BlobStat,
): Promise<void> {
  const found = await checkBlob(blobs, blob);
  // For files that the conversion has missed, such as one that was arriving just then.
  if (typeof found === "string") return void (await convertFile({ blobs, log }, blob.sha256));
  const { fault, because } = found;
  if (because === null)
    log("error", `a file in use is ${fault}; restore it from a backup or upload it again`, { ...blob });
  else
    log(
      "error",
      `a file in use is ${fault} and couldn't be fetched from another node; if this continues, restore it from a backup or upload it again`,
      { ...blob, because },
    );
}

/** What is still wrong with a blob. */
interface BlobProblem {
  readonly fault: "missing" | "damaged";
  /** Why the other nodes couldn't be asked. Null if none of them has a good copy. */
  readonly because: string | null;
}

/** Reads a blob, and replaces a bad one with another copy. Throws if shared storage is down: that proves nothing. */
export async function checkBlob(blobs: Blobs, blob: BlobStat): Promise<"intact" | "repaired" | BlobProblem> {
  const fault = await faultOf(blobs, blob);
  if (fault === null) return "intact";
  try {
    return (await blobs.mend(blob)) ? "repaired" : { fault, because: null };
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    return { fault, because: error.message };
  }
}

async function faultOf(blobs: Blobs, { sha256, bytes }: BlobStat): Promise<"missing" | "damaged" | null> {
  try {
    let count = 0;
    for await (const chunk of await blobs.open(sha256, undefined, { skipsCache: true }))
      count += (chunk as Uint8Array).byteLength;
    return count === bytes ? null : "damaged";
  } catch (error) {
    if (error instanceof StorageUnavailable) throw error;
    // Missing here, and the nodes that may have it don't respond.
    if (error instanceof Unavailable) return "missing";
    if (error instanceof BlobError && error.code === "not_found") return "missing";
    if (error instanceof BlobError && error.code === "damaged") return "damaged";
    throw error;
  }
}

function inUse(database: Database) {
  return tablesOf<BlobTables>(database).selectFrom("blobs").where("released_at", "is", null);
}

/** The next blobs that a row refers to, in the order of their names. */
export function blobsInUse(database: Database, after: string): Promise<BlobStat[]> {
  return inUse(database)
    .select(["sha256", "bytes"])
    .where("sha256", ">", after)
    .orderBy("sha256")
    .limit(scrubBlobsMax)
    .execute();
}

/** The number of blobs that a row refers to. */
export async function countBlobsInUse(database: Database): Promise<number> {
  const { count } = await inUse(database)
    .select((eb) => eb.fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}

/** The first few holders of a blob. */
export async function holdersOf(database: Database, sha256: string): Promise<string[]> {
  const rows = await tablesOf<BlobTables>(database)
    .selectFrom("blob_holders")
    .select("holder")
    .where("sha256", "=", sha256)
    .orderBy("holder")
    .limit(10)
    .execute();
  return rows.map(({ holder }) => holder);
}
