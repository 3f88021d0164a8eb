/**
 * Moves a school while people use it:
 *
 * 1. The old database starts to record which rows change.
 * 2. All files and rows are copied, then those that have changed since then, until few are left.
 * 3. The old database closes for changes, and the rest is copied.
 * 4. The new database opens. Never before the old one is closed, so at no time do both accept changes.
 */

import { randomUUID } from "node:crypto";
import { type ChangedRow, type Move, MoveRefused } from "#engines/store/move/departure.ts";
import {
  beginArrival,
  demandArriving,
  hasClosed,
  readMove,
  saveMove,
  whileArriving,
} from "#engines/store/move/move-table.ts";
import { continueEventLog, readEventLogTail } from "#engines/store/move/tables.ts";
import type { Store } from "#engines/store/port.ts";
import { findOpening } from "#kernel/access/restored-copy.ts";
import { blobEncryptionOf } from "#kernel/encryption/current-key.ts";
import { sizeText } from "../commands/progress.ts";
import { schoolKeysAt } from "../master-key.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { FileCopy } from "./file-copy.ts";
import { type OldSchool, openFiles, openNewFiles, placeOf, placeOfFiles, prepareTarget } from "./places.ts";
import { RowCopy, type RowSource, rowSource } from "./row-copy.ts";

/** Catching up ends once a round is this fast, because the school is then closed for changes for about as long as one more round. */
const roundMsMax = 500;
/** If people change rows faster than we copy them, only the pause helps. */
const roundsMax = 20;
const takeEveryMs = 2_000;

export interface MoveReporter {
  /** What is happening right now. Each call replaces the one before. */
  progress(text: string): void;
  /** What has been done. */
  done(text: string): void;
}

export interface MoveOptions {
  readonly from: Config;
  readonly to: Config;
  readonly old: OldSchool;
  readonly target: Store;
  /** Moves even if files in use are missing or damaged. */
  readonly skipsLostFiles: boolean;
  readonly report: MoveReporter;
}

export interface Moved {
  readonly rows: RowCopy;
  readonly files: FileCopy;
  readonly pauseMs: number;
  /** What the school no longer uses, for people. The data folder may stay in use, and so may its files. */
  readonly oldCopy: readonly string[];
}

/** Returns null if an earlier run has already opened the new database. If it throws, see `cancelMove`. */
export async function moveSchool(options: MoveOptions): Promise<Moved | null> {
  const { from, to, old, target, report } = options;
  const [departing, arriving] = [await readMove(old.store), await readMove(target)];
  const isClosed = hasClosed(departing);
  if (departing?.state === "arriving")
    throw new MoveRefused(`The school hasn't completely arrived in ${placeOf(from)}.`);
  if (isClosed && departing.id !== arriving?.id)
    throw new MoveRefused(
      `This school ${departing.state === "moved" ? "has moved" : "is moving"} to ${departing.place}.`,
    );
  const move = { id: isClosed ? departing.id : randomUUID(), place: placeOf(to) };
  if (isClosed && arriving?.state !== "arriving") {
    await old.departure.close({ ...move, state: "moved" });
    return null;
  }
  if (old.store.origin !== null && (await findOpening(old.store)) === null)
    throw new MoveRefused(
      "This school was restored and is still closed. Open it first, or restore it into the new place.",
    );

  const encryption = blobEncryptionOf(old.store, await schoolKeysAt(dataPathsOf(from).masterKey, old.store));
  await using cleanUp = new AsyncDisposableStack();
  await prepareTarget(target, to);
  const source = rowSource(old.store);
  const rows = await RowCopy.between(source, whileArriving(target, move.id));
  const arrival = { id: move.id, place: placeOf(from) };
  await target.write(({ database }) => beginArrival(database, arrival));
  const oldFiles = {
    ...(await openFiles(from, old.store, cleanUp)),
    ...(old.departure.fetch && { fetch: old.departure.fetch }),
  };
  const newFiles = await openNewFiles(to, target, cleanUp);
  const files = new FileCopy(source, { source: oldFiles, target: newFiles, encryption });
  const demandAllFiles = () => {
    if (files.lost.size === 0 || options.skipsLostFiles) return;
    throw new MoveRefused(
      `Files in use are missing or damaged (${files.lost.size}, such as ${[...files.lost][0]}). To see what uses them, run lyceum system check-files. Restore them, or add --skip-lost-files.`,
    );
  };

  if (!isClosed) await old.departure.record(move.id);
  const takeChanges = isClosed
    ? async () => []
    : keepTaking(() => old.departure.takeChanges(move.id), cleanUp);
  await files.copyAll((fraction) =>
    report.progress(`Copying files: ${percent(fraction)}, ${sizeText(files.bytes)}`),
  );
  demandAllFiles();
  report.done(`Copied and compared ${files.files} files, ${sizeText(files.bytes)}.`);
  await rows.copyAll((table, fraction) =>
    report.progress(`Copying rows: ${percent(fraction)} of the tables, ${rows.hash.rows} rows, now ${table}`),
  );
  report.done(`Copied and compared ${rows.hash.rows} rows.`);

  async function catchUp(): Promise<void> {
    const changes = await takeChanges();
    rows.markStale(changes);
    report.progress(`Catching up with ${rows.staleCount} changed rows`);
    await rows.catchUp();
    await files.copyNew(
      changes.filter(({ table }) => table === "blobs").map(({ key }) => String(key.sha256)),
    );
  }
  for (let round = 1; round <= roundsMax; round++) {
    const startedAt = performance.now();
    await catchUp();
    if (performance.now() - startedAt < roundMsMax) break;
  }

  report.done("Pausing the school to copy the last changes.");
  const pausedAt = performance.now();
  if (!isClosed) await old.departure.close({ ...move, state: "leaving" });
  await catchUp();
  await rows.finish();
  demandAllFiles();
  await openTarget(source, target, arrival);
  const pauseMs = performance.now() - pausedAt;
  await old.departure.close({ ...move, state: "moved" });
  const oldCopy = [from.databaseUrl === null ? dataPathsOf(from).store : placeOf(from)];
  if (placeOfFiles(oldFiles) !== placeOfFiles(newFiles)) oldCopy.push(placeOfFiles(oldFiles));
  return { rows, files, pauseMs, oldCopy };
}

/** The last step of filling a database. From then on, nodes can use it. */
export async function openTarget(
  source: RowSource,
  target: Store,
  arrival: Omit<Move, "state">,
): Promise<void> {
  const tail = await source.read((database) => readEventLogTail(database, source.engine));
  await target.write(async (tx) => {
    await demandArriving(tx.database, arrival.id);
    await continueEventLog(tx, target.engine, tail);
    await saveMove(tx.database, { ...arrival, state: "arrived" });
  });
}

/** Lets the old school accept changes again, but only after making sure that the new one can never open. */
export async function cancelMove({ old, target }: Pick<MoveOptions, "old" | "target">): Promise<void> {
  const departing = await readMove(old.store);
  if (hasClosed(departing))
    await target.write(async ({ database }) => {
      await demandArriving(database, departing.id);
      await saveMove(database, { id: randomUUID(), state: "arriving", place: "a canceled move" });
    });
  await old.departure.reopen(departing?.id ?? null);
}

/**
 * Fetches the changed rows regularly, because the old database stops recording if no one asks. Returns a function that gives all
 * changes since its last call.
 */
function keepTaking(
  take: () => Promise<readonly ChangedRow[]>,
  cleanUp: AsyncDisposableStack,
): () => Promise<readonly ChangedRow[]> {
  const taken: (readonly ChangedRow[])[] = [];
  // One after the other. Once one has failed, changes may be lost, so all later ones fail too.
  let latest = Promise.resolve();
  const takeNext = () => {
    latest = latest.then(async () => void taken.push(await take()));
    return latest;
  };
  const timer = setInterval(() => takeNext().catch(() => {}), takeEveryMs);
  cleanUp.defer(() => {
    clearInterval(timer);
    return latest.catch(() => {});
  });
  return () => takeNext().then(() => taken.splice(0).flat());
}

const percent = (fraction: number) => `${Math.floor(100 * fraction)}%`;
