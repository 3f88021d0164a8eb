/**
 * Creates a ZIP file while it is read, with only one blob open at a time. Nothing is compressed: most files already
 * are, and this way the size is known before the first byte.
 */
import type { Readable } from "node:stream";
import { ZipFile } from "yazl";
import type { BlobStore } from "./port.ts";

/** A stored file by its hash, or a text. */
export interface ZipEntry {
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string | null;
  readonly text: string | null;
  /** Milliseconds UTC. */
  readonly modifiedAt: number;
  /** Replaces the stored file with something of unknown size. */
  readonly open?: () => Promise<Readable>;
}

export interface ZipStream {
  /** Total size. Null if that of an entry is unknown. */
  readonly bytes: number | null;
  readonly stream: Readable;
}

/** Size of an entry in the directory at the end, without its path. */
const directoryEntryBytes = 83;

/**
 * Whether the directory at the end may reach 64 KiB. From there on, yazl predicts the size of the ZIP64 format but only
 * writes it if told to (thejoshwolfe/yazl, `calculateTotalSize`).
 */
function isLong(entries: readonly ZipEntry[]): boolean {
  let bytes = 0;
  for (const { path } of entries) bytes += directoryEntryBytes + Buffer.byteLength(path);
  return bytes >= 0xffff;
}

/** The ZIP of `entries`, which must have different paths. Destroy the stream to stop early. */
export function zipStream(blobs: Pick<BlobStore, "open">, entries: readonly ZipEntry[]): ZipStream {
  const zip = new ZipFile();
  const stream = zip.outputStream as Readable;
  let current: Readable | null = null;
  let isClosed = false;
  const fail = (error: Error) => stream.destroy(error);
  for (const { path, bytes, sha256, text, modifiedAt, open } of entries) {
    const options = { mtime: new Date(modifiedAt), compress: false } as const;
    if (sha256 === null) zip.addBuffer(Buffer.from(text ?? ""), path, options);
    else
      zip.addReadStreamLazy(path, open ? options : { ...options, size: bytes }, (give) => {
        if (isClosed) return;
        (open?.() ?? blobs.open(sha256)).then((source) => {
          current = source;
          if (isClosed) source.destroy();
          source.once("error", fail);
          give(null, source);
        }, fail);
      });
  }
  stream.once("close", () => {
    isClosed = true;
    current?.destroy();
  });
  zip.on("error", fail);
  let size = -1;
  // yazl's types leave out the argument of its callback.
  zip.end({ forceZip64Format: isLong(entries), comment: "" }, ((bytes: number) => {
    size = bytes;
  }) as () => void);
  return { bytes: size < 0 ? null : size, stream };
}
