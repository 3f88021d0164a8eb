/**
 * Reads the text of files into this node's index, one file at a time: PDFs by page and office documents by section in
 * the inspector's process, texts here. If a file can't be read, it is skipped with the reason. If it isn't on this node
 * yet, we try again later.
 */
import { setImmediate } from "node:timers/promises";
import { BlobError } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";
import { documentFormatOf, UnreadableFile } from "#engines/inspector/port.ts";
import type { QueuedFile } from "#engines/text-index/port.ts";
import type { IndexEntry } from "#kernel/declare/indexed-source.ts";
import type { NodeSchedule } from "#kernel/declare/node-schedule.ts";
import type { Services } from "#kernel/declare/services.ts";
import { sectionsOf } from "./sections.ts";

/** The rest of a text file isn't indexed. */
export const textBytesMax = 8 * 1024 ** 2;
const attemptsMax = 10;
const retryMsMin = 5_000;
const retryMsMax = 3_600_000;
const entriesAtOnce = 64;
/** The rest of a file with more sections isn't indexed. */
const entriesMax = 20_000;

export const readFiles: NodeSchedule = {
  name: "search.readFiles",
  everyMs: 2_000,
  async run({ now, services, signal }) {
    const { textIndex } = services;
    const file = await textIndex.nextFile(now);
    if (file === null || signal.aborted) return false;
    if (file.attempts > attemptsMax) {
      const problem = "The server stopped each time it read this file.";
      await textIndex.settleFile(file, { problem, retryAt: null });
      return true;
    }
    try {
      await textIndex.beginFile(file);
      // Copied courses have the same files, which don't need to be read again.
      if (!(await textIndex.copyFile(file))) await readFile(file, services, signal);
      await textIndex.settleFile(file, { problem: null, retryAt: null });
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
  },
};

async function readFile(file: QueuedFile, services: Services, signal: AbortSignal): Promise<void> {
  const { blobs, inspector, textIndex } = services;
  if (file.mediaType === "application/pdf") {
    const path = await blobs.localPath(file.sha256);
    let isWanted = true;
    const onPages = async (pages: readonly { readonly page: number; readonly text: string }[]) => {
      const entries = pages
        .filter(({ text }) => text.trim() !== "")
        .map(({ page, text }): IndexEntry => ({ place: `page=${page}`, title: "", heading: "", body: text }));
      isWanted = await textIndex.addFileEntries(file, entries);
      return isWanted;
    };
    await inspector.readPdf(path, onPages, signal).catch((error: unknown) => {
      if (isWanted) throw error;
    });
  }
  const format = documentFormatOf(file.mediaType);
  if (format !== null) {
    const path = await blobs.localPath(file.sha256);
    const { sections } = await inspector.readDocument(path, format, signal);
    // A section of a document, or a slide or sheet, opens at its heading.
    const entries = sections.map(({ number, heading, text }): IndexEntry => {
      const place = number === 0 ? "" : `heading=${number}`;
      return { place, title: "", heading, body: text };
    });
    return addEntries(file, [entries], textIndex);
  }
  if (file.mediaType !== "text/plain" && file.mediaType !== "text/markdown") return;
  const text = await textOf(file, services);
  const plain: IndexEntry = { place: "", title: "", heading: "", body: text };
  await addEntries(file, file.mediaType === "text/markdown" ? sectionsOf(text) : [[plain]], textIndex);
}

async function addEntries(
  file: QueuedFile,
  portions: Iterable<readonly IndexEntry[]>,
  textIndex: Services["textIndex"],
): Promise<void> {
  let added = 0;
  for (const entries of portions) {
    for (let from = 0; from < entries.length; from += entriesAtOnce)
      if (!(await textIndex.addFileEntries(file, entries.slice(from, from + entriesAtOnce)))) return;
    added += entries.length;
    if (added >= entriesMax) return;
    // Long files must not keep the node from its other work.
    await setImmediate();
  }
}

async function textOf({ sha256, bytes }: QueuedFile, { blobs }: Services): Promise<string> {
  if (bytes === 0) return "";
  const end = Math.min(bytes, textBytesMax) - 1;
  const chunks: Buffer[] = [];
  for await (const chunk of await blobs.open(sha256, { start: 0, end })) chunks.push(chunk as Buffer);
  return new TextDecoder().decode(Buffer.concat(chunks));
}
