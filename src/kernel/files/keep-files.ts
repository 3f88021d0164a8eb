/**
 * Makes sure that every node has every file. A node that joined later, or was away, fetches missing files slowly, so
 * that people don't notice.
 */
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import type { Schedule } from "../jobs/schedules.ts";
import type { BlobTables } from "./blob-holds.ts";

const keepFilesEveryMs = 10 * minuteMs;
/** The number of files that one run checks. */
const keepFilesMax = 200;
/** When to run again if a file couldn't be fetched, or if this node doesn't know of any files yet. */
export const keepFilesSoonMs = 30_000;
/** If a check took longer than this, it fetched a file. Then the connection rests for the same time. */
const fetchMsMin = 20;

/** The schedule that checks each file in the order of names. Checking fetches missing files. */
export function keepFilesSchedule({
  store,
  blobs,
  clock,
}: {
  readonly store: Store;
  readonly blobs: Blobs;
  readonly clock: Clock;
}): Schedule {
  let after = "";
  let isComplete = true;
  return {
    name: "keep-files",
    everyMs: keepFilesEveryMs,
    async run() {
      const { value: rows } = await store.read((database) =>
        tablesOf<BlobTables>(database)
          .selectFrom("blobs")
          .select("sha256")
          .where("sha256", ">", after)
          .where("collected_at", "is", null)
          .orderBy("sha256")
          .limit(keepFilesMax)
          .execute(),
      );
      for (const { sha256 } of rows) {
        const from = clock.monotonic();
        isComplete = (await look(blobs, sha256)) && isComplete;
        const tookMs = clock.monotonic() - from;
        after = sha256;
        // The rest comes between two runs, because a node that is told to stop waits for the current run.
        if (tookMs > fetchMsMin) return tookMs;
      }
      if (rows.length === keepFilesMax) return true;
      const isDone = isComplete && after !== "";
      after = "";
      isComplete = true;
      return isDone ? false : keepFilesSoonMs;
    },
  };
}

/** Returns whether the file is here or nowhere. If no node can send it now, a later run tries again. */
async function look(blobs: Blobs, sha256: string): Promise<boolean> {
  try {
    await blobs.stat(sha256);
    return true;
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    return false;
  }
}
