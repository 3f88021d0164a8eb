/**
 * Cleans up when the blob store is opened. Whatever the last process was working on is made resumable, finished, or
 * deleted. Afterwards every record has its bytes, and nothing else is left.
 */

import { basename } from "node:path";
import { uuidPattern } from "#base/ids.ts";
import { encryptedSize } from "#engines/encryption/files.ts";
import type { FilePort } from "./file-port.ts";
import type { BlobReport } from "./options.ts";
import { type BlobPaths, placeBlob } from "./paths.ts";
import { loadRecord, type UploadRecord } from "./upload-record.ts";

/** Repairs the upload folder and returns the remaining records. */
export async function recoverUploads(
  files: FilePort,
  paths: BlobPaths,
  report: (report: BlobReport) => void,
): Promise<UploadRecord[]> {
  const names = await files.list(paths.uploads);
  const records: UploadRecord[] = [];
  let placed = 0;
  let swept = 0;
  for (const name of names.filter((each) => each.endsWith(".json"))) {
    const id = basename(name, ".json");
    const mended = await mend(files, paths, id);
    if (mended.placed) placed++;
    if (mended.record !== null) {
      records.push(mended.record);
      continue;
    }
    report({ kind: "upload_lost", uploadId: id, reason: mended.lost });
    await files.unlink(paths.record(id));
  }
  const kept = new Set(records.flatMap(({ id }) => [basename(paths.record(id)), basename(paths.part(id))]));
  for (const name of await files.list(paths.uploads)) {
    if (kept.has(name)) continue;
    await files.unlink(`${paths.uploads}/${name}`);
    swept++;
  }
  if (swept > 0) await files.syncFolder(paths.uploads);
  const resumable = records.filter(({ finished }) => finished === null).length;
  if (resumable + placed + swept > 0) report({ kind: "recovered", resumable, placed, swept });
  return records;
}

type Mended =
  | { readonly record: UploadRecord; readonly placed: boolean }
  | { readonly record: null; readonly placed: false; readonly lost: string };

async function mend(files: FilePort, paths: BlobPaths, id: string): Promise<Mended> {
  const lost = (reason: string): Mended => ({ record: null, placed: false, lost: reason });
  const record = await loadRecord(files, paths.record(id));
  if (record === null || record.id !== id || !uuidPattern.test(id)) return lost("its record cannot be read");
  const part = await files.stat(paths.part(id));
  if (record.finished === null) {
    // Bytes after the durable ones are cut off when the upload continues.
    if ((part?.bytes ?? 0) < record.bytesDurable) return lost("durable bytes are missing");
    return { record, placed: false };
  }
  const { sha256, bytes } = record.finished;
  const storedBytes = (await files.stat(paths.blob(sha256)))?.bytes;
  if (storedBytes === encryptedSize(bytes)) {
    await files.unlink(paths.part(id));
    return { record, placed: false };
  }
  if (part !== null) {
    if (part.bytes !== bytes) return lost("durable bytes are missing");
    await placeBlob(files, paths, id, sha256);
    return { record, placed: true };
  }
  // Its blob may have been deleted on purpose. Then the record has no meaning.
  if (storedBytes !== bytes) return lost("its blob is missing");
  return { record, placed: false };
}
