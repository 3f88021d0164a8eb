/**
 * Checks the folder of a log at the start, cleans up after a crash, and refuses to open it if something durable is
 * lost.
 */
import { join } from "node:path";
import { AssertionError } from "#base/assert.ts";
import type { EntryId } from "#raft/entry.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import type { DurableLogOptions } from "./durable-log.ts";
import type { LogFile, LogFiles } from "./files.ts";
import { type HardRecord, HardStateFile, readHardState } from "./hard-state.ts";
import { howToRecover, type ScannedLog, type ScannedSegment, scanLog } from "./scan.ts";
import { Segment } from "./segment-reader.ts";
import { TermMap } from "./term-map.ts";

export interface OpenedFolder {
  readonly segments: Segment[];
  /** The file of the newest segment, or a placeholder if there is none. */
  readonly active: LogFile;
  readonly terms: TermMap;
  readonly hard: HardStateFile;
  /** Where the log has to start again before it is used. Null if it is fine. */
  readonly beginAfter: EntryId | null;
}

/** The next file to write, created ahead of time. */
export const spareName = "spare.tmp";

/** What we need to know to tell whether a log is complete. */
export interface ExamineOptions {
  readonly files: LogFiles;
  readonly folder: string;
  readonly storeId: string;
  readonly startAfter: EntryId;
  readonly installed?: EntryId | null;
  /** Whether an empty folder means a new log. Otherwise the log is missing. */
  readonly mayBegin: boolean;
}

export interface ExaminedFolder extends ScannedLog {
  readonly terms: TermMap;
  /** Null if the log is new. */
  readonly hard: HardRecord | null;
  /** Where the log has to start again before it is used. Null if it is fine. */
  readonly beginAfter: EntryId | null;
}

/** Reads the whole folder and changes nothing. Throws `DataFolderRefused` if something durable is missing. */
export function examineFolder(options: ExamineOptions): ExaminedFolder {
  const { files, folder, storeId, startAfter } = options;
  // Read this before the log: a running server only ever adds to the log.
  const hard = readHardState(files, folder, storeId);
  const { segments, superseded } = scanLog(files, folder);
  requireOwn(options, segments);
  if (segments.length === 0 && !options.mayBegin) {
    throw refused(`The log in ${folder} is missing, but the database is at entry ${startAfter.index}`);
  }
  const terms = termsOf(segments, startAfter);
  const beginAfter = segments.length === 0 ? originOf(startAfter) : restartOf(options, terms);
  if (hard === null && segments.length > 0) {
    throw refused(
      `The file hard-state is missing in ${folder}. Without it, this node no longer knows how it voted, and could elect a second leader`,
    );
  }
  if (beginAfter === null) requireWhole(options, terms, segments.at(-1) ?? null, hard);
  return { segments, superseded, terms, hard, beginAfter };
}

interface OpenOptions extends ExamineOptions, Pick<DurableLogOptions, "onTornTail"> {}

/** Prepares the folder for writing. */
export async function openFolder(options: OpenOptions): Promise<OpenedFolder> {
  const { files, folder } = options;
  files.makeFolder(folder);
  const { segments, superseded, terms, beginAfter } = examineFolder(options);
  const hard = await openHardState(options, terms);
  try {
    removeLeftovers(files, folder, superseded);
    const newest = segments.at(-1);
    if (newest === undefined) return { segments: [], active: noFile, terms, hard, beginAfter };
    const active = files.open(join(folder, newest.name));
    try {
      await settleTail(options, active, newest);
    } catch (error) {
      active.close();
      throw error;
    }
    return { segments: segments.map(Segment.found), active, terms, hard, beginAfter };
  } catch (error) {
    hard.close();
    throw error;
  }
}

function requireOwn({ folder, storeId }: ExamineOptions, segments: ScannedLog["segments"]): void {
  if (segments.every((segment) => segment.storeId === storeId)) return;
  throw new DataFolderRefused(
    `The log in ${folder} belongs to a different database. Put back the log that was created with this one, or restore a backup.`,
  );
}

function termsOf(segments: ScannedLog["segments"], startAfter: EntryId): TermMap {
  const first = segments[0];
  const terms = new TermMap(
    originOf(first === undefined ? startAfter : { index: first.firstIndex - 1, term: first.previousTerm }),
  );
  for (const segment of segments) {
    for (const id of segment.terms) terms.append(id);
    if (segment.last.index > terms.last.index) terms.append(segment.last);
  }
  return terms;
}

/** There is no term before the first entry. */
function originOf(start: EntryId): EntryId {
  return start.index === 0 ? { index: 0, term: 0 } : start;
}

/** The entry after which the log must start again because a snapshot was installed and the log was not told. */
function restartOf({ installed, startAfter }: ExamineOptions, terms: TermMap): EntryId | null {
  if (!installed || installed.index !== startAfter.index) return null;
  return terms.termAt(installed.index) === installed.term || terms.start.index > installed.index
    ? null
    : installed;
}

async function openHardState(options: OpenOptions, terms: TermMap): Promise<HardStateFile> {
  const { files, folder, storeId, startAfter } = options;
  const found = await HardStateFile.open(files, folder, storeId);
  if (found !== null) return found;
  const term = Math.max(startAfter.term, terms.last.term);
  return HardStateFile.create(files, folder, storeId, {
    state: { term, votedFor: null },
    durable: { index: 0, term: 0 },
  });
}

/** The log must still have what the database has, and what was durable at the last change of term or clean stop. */
function requireWhole(
  { folder, startAfter }: ExamineOptions,
  terms: TermMap,
  newest: ScannedSegment | null,
  hard: HardRecord | null,
): void {
  const { start, last } = terms;
  const durable = hard?.durable ?? { index: 0, term: 0 };
  const needed = durable.index > startAfter.index ? durable : startAfter;
  const witness = needed === startAfter ? "the database has it" : "it was durable";
  if (newest !== null && newest.tornBytes > 0 && last.index < needed.index) {
    throw refused(
      `The log file ${join(folder, newest.name)} is damaged at byte ${newest.end}: entry ${last.index + 1} can't be read, though ${witness}`,
    );
  }
  if (last.index < startAfter.index || start.index > startAfter.index) {
    throw refused(
      `Part of the log is missing: the database is at entry ${startAfter.index}, but the log in ${folder} has ${start.index + 1} to ${last.index}`,
    );
  }
  if (last.index < durable.index) {
    throw refused(
      `Part of the log is missing: the log in ${folder} ends at entry ${last.index}, but it had reached ${durable.index}`,
    );
  }
  for (const id of [startAfter, durable]) {
    if (id.index <= start.index || terms.termAt(id.index) === id.term) continue;
    throw refused(`Entry ${id.index} of the log in ${folder} isn't the one that this node had`);
  }
}

async function settleTail(options: OpenOptions, active: LogFile, newest: ScannedSegment): Promise<void> {
  if (newest.tornBytes > 0) active.write(new Uint8Array(newest.tornBytes), newest.end);
  // Always sync: a dead process may have written entries without syncing them.
  await active.sync();
  if (newest.tornBytes === 0) return;
  options.onTornTail?.({
    file: join(options.folder, newest.name),
    offset: newest.end,
    bytes: newest.tornBytes,
  });
}

function removeLeftovers(files: LogFiles, folder: string, superseded: readonly string[]): void {
  for (const name of [...superseded, spareName]) files.remove(join(folder, name));
  files.syncFolder(folder);
}

function refused(what: string): DataFolderRefused {
  return new DataFolderRefused(`${what}. ${howToRecover}`);
}

const unopened = (): never => {
  throw new AssertionError("the log has no file yet");
};
/** A placeholder until the first segment's file is created. */
const noFile: LogFile = {
  size: 0,
  write: unopened,
  readAll: unopened,
  read: unopened,
  allocate: unopened,
  sync: unopened,
  syncInPlace: unopened,
  writeDurably: unopened,
  close: () => undefined,
};
