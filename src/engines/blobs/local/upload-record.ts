/**
 * The record of an upload, in a small file next to its bytes. It is replaced in one step and says how many bytes are
 * durable. Anything after that is cut off after a crash and sent again.
 */
import { assert } from "#base/assert.ts";
import { canonicalJson } from "#base/json.ts";
import type { FinishedUpload } from "../port.ts";
import type { FilePort } from "./file-port.ts";

export interface UploadRecord {
  readonly id: string;
  readonly owner: string;
  readonly fileName: string;
  readonly bytesExpected: number | null;
  /** This many bytes would survive a power failure. */
  readonly bytesDurable: number;
  /**
   * Set when all bytes are durable and hashed. From then on the upload is finished. If a crash happens before the bytes
   * are renamed to their final place, the next start does it.
   */
  readonly finished: FinishedUpload | null;
  readonly expiresAt: number;
  /** Deleted after it was finished. Its blob stays on the disk, so it counts for its owner until it expires. */
  readonly isAbandoned?: true;
}

const recordFormat = 1;
const recordBytesMax = 16_384;

/** Replaces the record at `path`, durably and in one step. */
export async function saveRecord(
  files: FilePort,
  folder: string,
  path: string,
  record: UploadRecord,
): Promise<void> {
  const text = canonicalJson({ format: recordFormat, ...record });
  const bytes = Buffer.from(text);
  assert(bytes.byteLength <= recordBytesMax, "an upload's record is small enough to be read again");
  const next = `${path}.next`;
  const file = await files.open(next, "create");
  try {
    await file.write([bytes], 0);
    await file.truncate(bytes.byteLength);
    await file.sync();
  } finally {
    await file.close();
  }
  await files.rename(next, path);
  await files.syncFolder(folder);
}

/** Reads a record. Null if the file is not one. */
export async function loadRecord(files: FilePort, path: string): Promise<UploadRecord | null> {
  const file = await files.open(path, "read");
  try {
    const buffer = new Uint8Array(recordBytesMax);
    const bytes = await file.read(buffer, 0);
    return parseRecord(Buffer.from(buffer.buffer, 0, bytes).toString());
  } finally {
    await file.close();
  }
}

function parseRecord(text: string): UploadRecord | null {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return null;
  }
  return isRecord(value) ? value : null;
}

function isRecord(value: unknown): value is UploadRecord {
  if (value === null || typeof value !== "object") return false;
  const record = value as { [Name in keyof UploadRecord | "format"]?: unknown };
  return (
    record.format === recordFormat &&
    typeof record.id === "string" &&
    typeof record.owner === "string" &&
    typeof record.fileName === "string" &&
    (record.bytesExpected === null || Number.isSafeInteger(record.bytesExpected)) &&
    Number.isSafeInteger(record.bytesDurable) &&
    typeof record.expiresAt === "number" &&
    (record.finished === null || typeof record.finished === "object")
  );
}
