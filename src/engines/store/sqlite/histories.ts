/**
 * The histories in a log archive. Each restore starts a new one and records where it left the old one, so that a backup
 * from before the restore leads to the work done after it.
 */
import { present } from "#base/assert.ts";
import type { EntryId } from "#raft/entry.ts";
import {
  type ArchivedChunk,
  type ArchiveHead,
  listArchive,
  type Moment,
  readArchiveHead,
} from "../log/archive-file.ts";
import { diskFiles } from "../log/files.ts";

export interface History {
  readonly storeId: string;
  /** Null for a school that was never restored. */
  readonly origin: NonNullable<ArchiveHead["origin"]> | null;
  readonly chunks: readonly ArchivedChunk[];
  /** By position. */
  readonly moments: readonly Moment[];
}

export function historiesIn(folder: string): readonly History[] {
  const found = new Map<string, { origin: History["origin"]; chunks: ArchivedChunk[]; moments: Moment[] }>();
  for (const chunk of listArchive(diskFiles, folder)) {
    const { storeId, moments, origin } = readArchiveHead(diskFiles, folder, chunk);
    const history = found.get(storeId) ?? { origin: null, chunks: [], moments: [] };
    history.origin ??= origin ?? null;
    history.chunks.push(chunk);
    history.moments.push(...moments);
    found.set(storeId, history);
  }
  return [...found].map(([storeId, history]) => ({
    storeId,
    ...history,
    moments: history.moments.sort((a, b) => a.index - b.index),
  }));
}

/**
 * The backup's history and those that follow from it, up to the one that continues longest. A copy that someone only
 * looked at ends earlier than the real school.
 */
export function lineFrom(
  base: EntryId & { readonly storeId: string },
  histories: readonly History[],
): readonly [History, ...History[]] {
  const own = histories.find(({ storeId }) => storeId === base.storeId) ?? {
    ...{ storeId: base.storeId, origin: null, chunks: [], moments: [] },
  };
  return longestFrom(own, base.index, histories);
}

/** Where a history left the one before it. */
export function originOf({ origin }: History): NonNullable<ArchiveHead["origin"]> {
  return present(origin, "a history that follows another says where it left that");
}

/** The time of the newest entry that is in no history of `line`. Null if `line` continues longer. */
export function unreachableUntil(histories: readonly History[], line: readonly History[]): number | null {
  const others = histories.filter(({ storeId }) => !line.some((each) => each.storeId === storeId));
  const newest = Math.max(...others.map(endOf));
  return newest > endOfAll(line) ? newest : null;
}

function longestFrom(
  history: History,
  from: number,
  histories: readonly History[],
): readonly [History, ...History[]] {
  const next = histories
    .filter(({ origin }) => origin?.storeId === history.storeId && origin.index >= from)
    .map((each) => longestFrom(each, 0, histories))
    .reduce<readonly History[]>((best, line) => (endOfAll(line) > endOfAll(best) ? line : best), []);
  return endOfAll(next) > endOf(history) ? [history, ...next] : [history];
}

function endOfAll(line: readonly History[]): number {
  return Math.max(...line.map(endOf));
}

function endOf({ moments }: History): number {
  return moments.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
}
