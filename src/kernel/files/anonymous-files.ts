/** A file whose author is hidden is sent without its properties. The copy is made when it's downloaded, and isn't stored. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { LRUCache } from "lru-cache";
import { minuteMs } from "#base/time-units.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { type ZipStream, zipStream } from "#engines/blobs/zip-stream.ts";
import {
  canRemoveMetadata,
  isDocumentOrPhoto,
  withoutMetadata,
} from "#engines/documents/metadata/without-metadata.ts";
import {
  type DocumentReader,
  documentBytesMax,
  readingTypeOf,
  UnreadableFile,
} from "#engines/documents/port.ts";
import { Refusal } from "../declare/errors.ts";
import type { ArchiveEntry } from "./archive.ts";
import type { FileReference } from "./held-blobs.ts";

const withheld = () =>
  new Refusal("forbidden", "This file could show who made it, so only instructors can open it.");

/** For classmates, who get nothing that could name the author. Refuses a kind of file that we can't clean. */
export function forClassmates(file: FileReference): FileReference {
  const type = readingTypeOf(file.mediaType, file.fileName);
  if (!canRemoveMetadata(type, file.fileName)) throw withheld();
  return { ...file, withoutProperties: { type, keepsAllContent: false } };
}

/** For graders, who must see all of the work. A file that we can't clean stays as it is. */
export function forGraders(file: FileReference): FileReference {
  const type = readingTypeOf(file.mediaType, file.fileName);
  if (!isDocumentOrPhoto(type) || file.bytes > documentBytesMax) return file;
  return { ...file, withoutProperties: { type, keepsAllContent: true } };
}

export interface FileServices {
  readonly blobs: Pick<Blobs, "open" | "localPath">;
  readonly documents: DocumentReader;
}

export type StoredFile = Pick<FileReference, "sha256" | "bytes" | "withoutProperties">;

/** What a download sends. */
export interface SentFile {
  readonly sha256: string;
  readonly bytes: number;
  open(range?: { readonly start: number; readonly end: number }): Promise<Readable>;
}

type Cleaning = NonNullable<FileReference["withoutProperties"]>;
type Copy = { readonly sha256: string; readonly content: Buffer } | "unreadable";

/** Browsers load a PDF in many parts. */
const copies = new LRUCache<string, Copy, () => Promise<Copy>>({
  maxSize: 2 * documentBytesMax,
  sizeCalculation: (copy) => 1_000 + (copy === "unreadable" ? 0 : copy.content.length),
  ttl: 5 * minuteMs,
  ttlAutopurge: true,
  ignoreFetchAbort: true,
  fetchMethod: (_key, _stale, { context: makeCopy }) => makeCopy(),
});

async function makeCopy({ blobs, documents }: FileServices, sha256: string, how: Cleaning): Promise<Copy> {
  try {
    const path = await blobs.localPath(sha256);
    const content = await withoutMetadata(documents, { path, ...how }, new AbortController().signal);
    return { sha256: hash("sha256", content), content };
  } catch (error) {
    if (error instanceof UnreadableFile) return "unreadable";
    throw error;
  }
}

/** The stored file, or its copy if it's `withoutProperties`. */
export async function sentFile(services: FileServices, file: StoredFile): Promise<SentFile> {
  const { sha256, bytes, withoutProperties: how } = file;
  const original: SentFile = { sha256, bytes, open: (range) => services.blobs.open(sha256, range) };
  if (how === undefined) return original;
  const copy = await copies.forceFetch(`${sha256} ${how.type} ${how.keepsAllContent}`, {
    context: () => makeCopy(services, sha256, how),
  });
  if (copy === "unreadable") {
    if (how.keepsAllContent) return original;
    throw withheld();
  }
  return {
    sha256: copy.sha256,
    bytes: copy.content.length,
    open: async (range) => Readable.from([copy.content.subarray(range?.start, range && range.end + 1)]),
  };
}

/** The ZIP file of an archive. Its size isn't known if copies are still to be made. */
export function sentArchive(services: FileServices, entries: readonly ArchiveEntry[]): ZipStream {
  return zipStream(
    services.blobs,
    entries.map(({ sha256, ...entry }) =>
      sha256 === null || entry.withoutProperties === undefined
        ? { sha256, ...entry }
        : { sha256, ...entry, open: async () => (await sentFile(services, { sha256, ...entry })).open() },
    ),
  );
}
