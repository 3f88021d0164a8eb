/**
 * Reads files into this node's index, one at a time. Scans take seconds a page, so they wait in a second queue and hold
 * up no other file. If a file can't be read, it is skipped with the reason. If it isn't on this node yet, we try again.
 */

import { hourMs } from "#base/time-units.ts";
import { BlobError } from "#engines/blobs/port.ts";
import { passagesAtOnce } from "#engines/documents/passages/passages.ts";
import { readableKindOf, UnreadableFile } from "#engines/documents/port.ts";
import { Unavailable } from "#engines/errors.ts";
import type { FileOutcome, FileQueue, IndexEntry, QueuedFile } from "#engines/text-index/port.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import type { NodeSchedule, NodeScheduleRun } from "#kernel/declare/node-schedule.ts";
import { type Rest, restUntilChange } from "#kernel/declare/slice-schedule.ts";
import { withPageTexts } from "./page-texts.ts";

const attemptsMax = 10;
const retryMsMin = 5_000;
const retryMsMax = hourMs;

const whole: FileOutcome = { problem: null, retryAt: null };
const cut: FileOutcome = {
  problem: "Only the beginning of this file was read, because it is very long. Split it into smaller files.",
  retryAt: null,
};

export const readFiles: NodeSchedule = {
  name: "search.readFiles",
  everyMs: 500,
  run: (run) => readNext("waiting", readText, run),
  onChange: ({ textIndex }, listener) => textIndex.onChange(listener),
};

export const readScans: NodeSchedule = {
  name: "search.readScans",
  everyMs: 2_000,
  run: (run) => readNext("scanning", readWithScans, run),
  onChange: ({ textIndex }, listener) => textIndex.onChange(listener),
};

async function readNext(
  queue: FileQueue,
  read: typeof readText,
  run: NodeScheduleRun,
): Promise<boolean | Rest> {
  const { now, services, signal } = run;
  const { textIndex } = services;
  const file = await textIndex.nextFile(now, queue);
  if (signal.aborted) return false;
  // A file that waits for another attempt becomes due without a change.
  if (file === null)
    return (await textIndex.nextFile(Number.MAX_SAFE_INTEGER, queue)) === null && restUntilChange;
  if (file.attempts > attemptsMax) {
    const problem =
      "The server stopped each time it read this file. Export it again and upload the new file.";
    await textIndex.settleFile(file, { problem, retryAt: null });
    return true;
  }
  try {
    if (queue === "waiting") await textIndex.beginFile(file);
    // Copied courses have the same files, which don't need to be read again.
    await textIndex.settleFile(file, (await textIndex.copyFile(file)) ? whole : await read(file, run));
  } catch (error) {
    // Interrupted work starts over when the node does.
    if (signal.aborted) return false;
    const isForGood = error instanceof UnreadableFile || file.attempts >= attemptsMax;
    const retryAt = isForGood ? null : now + Math.min(retryMsMax, retryMsMin * 2 ** file.attempts);
    const problem = error instanceof Error ? error.message : String(error);
    await textIndex.settleFile(file, { problem, retryAt });
    // Unexpected errors are reported, but the other files still get their turn.
    const isExpected = [UnreadableFile, Unavailable, BlobError].some((kind) => error instanceof kind);
    if (!isExpected) throw error;
  }
  return true;
}

async function readText(file: QueuedFile, run: NodeScheduleRun): Promise<FileOutcome> {
  const { blobs, documents, textIndex } = run.services;
  // Asking for the path of a video could fetch gigabytes to this node.
  if (readableKindOf(file.mediaType) === null) return whole;
  const texts = await pageTextsOf(file, run);
  const held: IndexEntry[] = [];
  const { hasScans, isCut, remarks } = await documents.readPassages(
    await blobs.localPath(file.sha256),
    file.mediaType,
    {
      purpose: "text",
      onPassages(passages) {
        if (texts.size > 0) held.push(...passages);
        return textIndex.addFileEntries(file, texts.size > 0 ? [] : passages);
      },
      signal: run.signal,
    },
  );
  await addInPortions(file, withPageTexts(held, texts), run);
  return isCut ? { ...cut, remarks } : { ...whole, hasScans, remarks };
}

async function pageTextsOf(
  file: QueuedFile,
  { services, read }: NodeScheduleRun,
): Promise<ReadonlyMap<number, string>> {
  const owner = searchable.of(services.slices).find(({ kind }) => kind === file.kind);
  const texts = file.pageTextsEdition && (await read(async (database) => owner?.pageTexts?.(database, file)));
  return texts || new Map();
}

/** Each call holds up the index while it's written. */
async function addInPortions(
  file: QueuedFile,
  passages: readonly IndexEntry[],
  { services }: NodeScheduleRun,
) {
  for (let at = 0; at < passages.length; at += passagesAtOnce)
    await services.textIndex.addFileEntries(file, passages.slice(at, at + passagesAtOnce));
}

/** The file's other pages can already be found. They are replaced at the end, so that passages are in order. */
async function readWithScans(file: QueuedFile, run: NodeScheduleRun): Promise<FileOutcome> {
  const { services, signal } = run;
  const { blobs, documents, textIndex } = services;
  const held: IndexEntry[] = [];
  const { isCut } = await documents.readPassages(await blobs.localPath(file.sha256), file.mediaType, {
    purpose: "scans",
    language: file.language,
    onPassages(passages) {
      held.push(...passages);
      // Adds no entries. The call only finds out whether the file is still needed.
      return textIndex.addFileEntries(file, []);
    },
    signal,
  });
  const passages = withPageTexts(held, await pageTextsOf(file, run));
  await textIndex.beginFile(file);
  await addInPortions(file, passages, run);
  if (passages.length > 0 || file.mediaType !== "application/pdf") return isCut ? cut : whole;
  const problem = "No text was recognized in this scan. Upload a sharper scan, or a version with text.";
  return { problem, retryAt: null };
}
