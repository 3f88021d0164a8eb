/**
 * Restores a backup, and adds what was committed after it from the log archive, up to a moment. The archive may come
 * from any node of the cluster, or from several.
 */
import fs from "node:fs";
import { DatabaseSync } from "node:sqlite";
import type { Entry, EntryId } from "#raft/entry.ts";
import { DataFolderRefused } from "../../folder-refused.ts";
import { type ArchivedChunk, type Moment, readArchived } from "../../log/archive-file.ts";
import { diskFiles } from "../../log/files.ts";
import { Applier, Diverged } from "../apply.ts";
import { Connection } from "../connection.ts";
import { type History, historiesIn, lineFrom, originOf, unreachableUntil } from "../histories.ts";
import type { SqliteLimits } from "../limits.ts";
import { beginHistory, readMeta } from "../meta.ts";
import { installAndBring, type Restored, type RestoreOptions, startAfterRestore } from "./restore.ts";

/** Stop at a position, at a time (milliseconds UTC), or at the end of the archive. */
export type Until = { readonly index: number } | { readonly ms: number } | "latest";

export interface RestoreToMomentOptions extends RestoreOptions {
  readonly archiveFolder: string;
  readonly until: Until;
}

export interface RestoredToMoment extends Restored {
  /** How many entries of the log were added to the backup. */
  readonly replayed: number;
  /** When all of it was committed. Null if nothing was added. */
  readonly ms: number | null;
  /** When the school was restored between the backup and the requested moment, in milliseconds UTC. */
  readonly restoredAt: readonly number[];
  /**
   * The archive has work of this school up to this time that this backup does not lead to. Null if it leads to
   * everything.
   */
  readonly unreachableUntil: number | null;
}

/**
 * Creates a store in the empty `folder` from the backup's database `snapshotFile` and the archived entries after it.
 * Throws `DataFolderRefused` if the archive does not lead there.
 */
export async function restoreToMoment(options: RestoreToMomentOptions): Promise<RestoredToMoment> {
  const { archiveFolder, until } = options;
  const base = baseOf(options.snapshotFile);
  const histories = historiesIn(archiveFolder);
  const line = lineFrom(base, histories);
  if (line.every(({ chunks }) => chunks.length === 0))
    throw new DataFolderRefused(
      `${archiveFolder} has no archived log for this backup's school. Choose the folder that its nodes archive to.`,
    );
  const { place, target } = targetOf(line, base, until);
  const way = line.slice(0, place + 1);
  let replayed = 0;
  const restored = await installAndBring(options, (databaseFile, limits) => {
    let from: EntryId = base;
    for (const [step, { chunks }] of way.entries()) {
      const next = way[step + 1];
      const to = next === undefined ? target.index : originOf(next).index;
      const entries = entriesOf(archiveFolder, chunks, { after: from.index, to });
      replayed += replay(databaseFile, entries, limits);
      if (next !== undefined) from = crossOver(databaseFile, next);
    }
  });
  return {
    ...restored,
    replayed,
    ms: replayed === 0 ? null : target.ms,
    restoredAt: way.slice(1).map((history) => originOf(history).restoredAt),
    unreachableUntil: until === "latest" ? unreachableUntil(histories, line) : null,
  };
}

/** Continues in the history that started at the database's position. */
function crossOver(databaseFile: string, next: History): EntryId {
  const database = new DatabaseSync(databaseFile);
  try {
    const start = startAfterRestore(readMeta(database));
    beginHistory(database, { storeId: next.storeId, start });
    return start;
  } finally {
    database.close();
  }
}

interface Base extends EntryId {
  readonly storeId: string;
}

function baseOf(snapshotFile: string): Base {
  if (!fs.existsSync(snapshotFile)) throw new DataFolderRefused(`${snapshotFile} doesn't exist.`);
  try {
    const database = new DatabaseSync(snapshotFile, { readOnly: true });
    try {
      return readMeta(database);
    } finally {
      database.close();
    }
  } catch (error) {
    throw new DataFolderRefused(`${snapshotFile} isn't a valid snapshot: ${(error as Error).message}.`);
  }
}

/**
 * Where `until` is in the line of histories, and in which one. A time means the school as it was then, so it belongs to
 * the last history that had started.
 */
function targetOf(
  line: readonly History[],
  base: Base,
  until: Until,
): { readonly place: number; readonly target: Moment } {
  const last = line.length - 1;
  const place =
    until === "latest"
      ? last
      : line.findLastIndex(
          (history, each) =>
            each === 0 ||
            ("ms" in until
              ? (history.moments[0]?.ms ?? Number.POSITIVE_INFINITY) <= until.ms
              : startAfterRestore({ ...originOf(history), term: 0 }).index < until.index),
        );
  const moments = line[place]?.moments ?? [];
  const newest = moments.at(-1) ?? { index: base.index, ms: 0 };
  if (until === "latest")
    return { place, target: newest.index < base.index ? { index: base.index, ms: newest.ms } : newest };
  // Nothing was done between the end of a history and the next restore.
  const isOver = "ms" in until && place < last && newest.ms <= until.ms;
  const target = isOver ? newest : "ms" in until ? byTime(moments, until.ms) : byIndex(moments, until.index);
  if (place > 0 || target.index >= base.index) return { place, target };
  throw new DataFolderRefused(
    `The backup is at position ${base.index}, later than ${describe(target)}. Use an older backup.`,
  );
}

/** The last entry that was certainly committed by then, even if the clock was set back in between. */
function byTime(moments: readonly Moment[], ms: number): Moment {
  const later = moments.findIndex((moment) => moment.ms > ms);
  if (later === -1) {
    const newest = moments.at(-1);
    if (newest !== undefined && newest.ms === ms) return newest;
    throw new DataFolderRefused(
      `The archive ends at ${newest === undefined ? "nothing" : describe(newest)}, before ${textOf(ms)}. Use latest, or an earlier time.`,
    );
  }
  const target = moments[later - 1];
  if (target !== undefined) return target;
  throw new DataFolderRefused(
    `The archive starts after ${textOf(ms)}. Restore the newest backup from before that time.`,
  );
}

function byIndex(moments: readonly Moment[], index: number): Moment {
  const covering = moments.find((moment) => moment.index >= index);
  if (covering !== undefined) return { index, ms: covering.ms };
  throw new DataFolderRefused(
    `The archive ends at position ${moments.at(-1)?.index ?? 0}, before ${index}. Use latest, or an earlier position.`,
  );
}

/** The entries after `after` up to `to`, in order and without a gap. */
function* entriesOf(
  folder: string,
  archive: readonly ArchivedChunk[],
  { after, to }: { readonly after: number; readonly to: number },
): Generator<Entry> {
  let next = after + 1;
  for (const chunk of archive) {
    if (next > to) return;
    if (chunk.last < next) continue;
    if (chunk.first > next) break;
    for (const entry of readArchived(diskFiles, folder, chunk).entries) {
      if (entry.index === next && entry.index <= to) {
        yield entry;
        next++;
      }
    }
  }
  if (next > to) return;
  const found = archive.find(({ first }) => first > next);
  throw new DataFolderRefused(
    `The archive in ${folder} is missing the entries ${next} to ${found === undefined ? to : found.first - 1}. Restore up to position ${next - 1}, use a newer backup, or add another node's archive.`,
  );
}

function replay(databaseFile: string, entries: Generator<Entry>, limits: SqliteLimits): number {
  const connection = new Connection(databaseFile, "apply", limits.statementsMax);
  try {
    const applier = new Applier(connection);
    let replayed = 0;
    for (const batch of batchesOf(entries, limits.applyBatchMax)) {
      let rest = batch;
      while (rest.length > 0) {
        const { last } = applier.apply(rest, { entriesMax: limits.applyBatchMax });
        rest = rest.filter(({ index }) => index > last.index);
      }
      replayed += batch.length;
    }
    return replayed;
  } catch (error) {
    if (!(error instanceof Diverged)) throw error;
    throw new DataFolderRefused(
      `The archived log doesn't match the backup (${error.message}). They belong to different schools, or one of them was changed.`,
    );
  } finally {
    connection.close();
  }
}

function* batchesOf(entries: Iterable<Entry>, size: number): Generator<Entry[]> {
  let batch: Entry[] = [];
  for (const entry of entries) {
    batch.push(entry);
    if (batch.length < size) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}

function describe({ index, ms }: Moment): string {
  return `position ${index} (${textOf(ms)})`;
}

function textOf(ms: number): string {
  return new Date(ms).toISOString();
}
