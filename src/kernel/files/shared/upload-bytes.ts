/**
 * The bytes of an upload to shared storage. They arrive in a temporary file. A file that comes in one request goes to
 * the bucket once, as its blob. Otherwise each part is stored as a chunk before it's acknowledged, so that any node can
 * continue. The node that gets the last byte fetches the chunks, because only the whole file has a hash and a type.
 *
 * Nodes need no lock: a chunk only counts if it starts where the upload ended.
 */
import { createHash, type Hash } from "node:crypto";
import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { verified } from "#engines/blobs/bucket/verified.ts";
import { nodeFiles, type PortFile } from "#engines/blobs/local/file-port.ts";
import { mediaTypeOf } from "#engines/blobs/local/media-type.ts";
import { hashOf } from "#engines/blobs/local/take-bytes.ts";
import { BlobError } from "#engines/blobs/port.ts";
import { alreadyFinished, noSuchUpload, wrongOffset } from "#engines/blobs/refusals.ts";
import { Unavailable } from "#engines/errors.ts";
import { isBeingDeleted, type SharedDependencies } from "./blobs.ts";
import type { SharedDatabase, UploadChunksTable, UploadsTable } from "./tables.ts";

/** The most chunks in one upload. It's the same as S3's limit for the parts of an object. */
const chunksMax = 10_000;

/** One request's work on an upload. */
export interface Spool {
  /** Bytes go to the position that they have in the upload. */
  readonly file: PortFile;
  /** A hash to feed with those bytes. */
  readonly hash: Hash;
  /** Makes everything up to `bytes` durable, and moves the upload's offset there. */
  saveChunk(bytes: number): Promise<void>;
  /** Turns the first `bytes` into a blob. */
  finish(bytes: number): Promise<void>;
}

export function withSpool(
  dependencies: SharedDependencies & { readonly newExpiry: () => number },
  upload: UploadsTable,
  use: (spool: Spool) => Promise<void>,
): Promise<void> {
  const { rows, bucket, folder, cache, newExpiry } = dependencies;
  const { id, bytes_received: from } = upload;
  const hash = createHash("sha256");
  let saved = from;

  async function saveChunk(path: string, file: PortFile, end: number): Promise<void> {
    if (end === saved) return;
    const sha256 = (await hashOf(file, end, saved)).digest("hex");
    const chunk = { upload_id: id, start: saved, bytes: end - saved, sha256 };
    const open = () => createReadStream(path, { start: chunk.start, end: end - 1 });
    await bucket.put((await folder.keys()).chunk(id, sha256), { ...chunk, open });
    await rows.write((db) => addChunk(db, chunk, newExpiry()));
    saved = end;
  }

  async function fetchChunks(file: PortFile): Promise<void> {
    const keys = await folder.keys();
    for (const { start, sha256 } of await rows.read((db) => chunksOf(db, id))) {
      if (start >= from) break;
      const body = await bucket.get(keys.chunk(id, sha256));
      if (body === null) throw await lostChunk();
      let position = start;
      for await (const chunk of verified(body, sha256)) {
        await file.write([chunk], position);
        position += chunk.byteLength;
      }
    }
    // The chunks are deleted when an upload ends, so the list above is only complete if it hasn't.
    await rows.read((db) => unfinished(db, id));
  }

  /** Usually, another node has just finished the upload. If not, it can never be finished. */
  async function lostChunk(): Promise<BlobError> {
    await rows.write(async (db) => {
      await unfinished(db, id);
      await deleteUploads(db, [id]);
    });
    return noSuchUpload();
  }

  async function finish(path: string, file: PortFile, bytes: number): Promise<void> {
    const keys = await folder.keys();
    if (from > 0) await fetchChunks(file);
    const sha256 = (from > 0 ? await hashOf(file, bytes) : hash).digest("hex");
    const mediaType = await mediaTypeOf(file, bytes);
    await rows.write(async (db) => {
      await unfinished(db, id);
      if (await isBeingDeleted(db, sha256))
        throw new Unavailable("An old copy of this file is just being deleted. Try again in a moment.");
      await db.updateTable("uploads").set({ sha256 }).where("id", "=", id).execute();
    });
    // Overwrite the object even if it exists: our bytes have just been hashed, but the stored ones may be corrupt.
    const open = () => (bytes === 0 ? Readable.from([]) : createReadStream(path));
    await bucket.put(keys.blob(sha256), { sha256, bytes, open });
    const chunks = await rows.write(async (db) => {
      const latest = await unfinished(db, id);
      if (latest.sha256 !== sha256) throw wrongOffset(latest.bytes_received);
      const change = { bytes_received: bytes, media_type: mediaType, expires_at: newExpiry() };
      await db.updateTable("uploads").set(change).where("id", "=", id).execute();
      if (latest.bytes_received === 0) return [];
      return db.deleteFrom("upload_chunks").where("upload_id", "=", id).returning("sha256").execute();
    });
    // Cache the file, because the next request is likely to read it.
    if (!bucket.isFolder) await cache.keep({ sha256, bytes }, path);
    // What stays behind is swept later.
    for (const chunk of chunks) await bucket.remove(keys.chunk(id, chunk.sha256)).catch(() => {});
  }

  return cache.withScratch(async (path) => {
    const file = await nodeFiles.open(path, "create");
    try {
      await use({
        file,
        hash,
        saveChunk: (bytes) => saveChunk(path, file, bytes),
        finish: (bytes) => finish(path, file, bytes),
      });
    } finally {
      await file.close();
    }
  });
}

async function addChunk(db: SharedDatabase, chunk: UploadChunksTable, expiresAt: number): Promise<void> {
  const { upload_id: id, start, bytes } = chunk;
  const { bytes_received: received } = await unfinished(db, id);
  if (received !== start) throw wrongOffset(received);
  const { count } = await db
    .selectFrom("upload_chunks")
    .select((eb) => eb.fn.countAll().as("count"))
    .where("upload_id", "=", id)
    .executeTakeFirstOrThrow();
  if (Number(count) >= chunksMax)
    throw new BlobError("too_large", `An upload can have ${chunksMax} parts. Send the rest in one request.`);
  await db.insertInto("upload_chunks").values(chunk).execute();
  await db
    .updateTable("uploads")
    .set({ bytes_received: start + bytes, expires_at: expiresAt })
    .where("id", "=", id)
    .execute();
}

function chunksOf(db: SharedDatabase, id: string): Promise<UploadChunksTable[]> {
  return db.selectFrom("upload_chunks").selectAll().where("upload_id", "=", id).orderBy("start").execute();
}

async function unfinished(db: SharedDatabase, id: string): Promise<UploadsTable> {
  const row = await db.selectFrom("uploads").selectAll().where("id", "=", id).executeTakeFirst();
  if (row === undefined) throw noSuchUpload();
  if (row.media_type !== null) throw alreadyFinished();
  return row;
}

/** Deletes the rows. The objects of their chunks are swept later. */
export async function deleteUploads(db: SharedDatabase, ids: readonly string[]): Promise<void> {
  await db.deleteFrom("upload_chunks").where("upload_id", "in", ids).execute();
  await db.deleteFrom("uploads").where("id", "in", ids).execute();
}
