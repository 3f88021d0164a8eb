/** Uploads that every node can continue: their state is in the database, and their bytes are in the bucket. */
import { uuidPattern, uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import { nodeFiles } from "#engines/blobs/local/file-port.ts";
import type { BlobLimits } from "#engines/blobs/local/options.ts";
import { demandFairShare, type UsedBlobs } from "#engines/blobs/local/owner-share.ts";
import { Interruption, takeBytes, watchSilence } from "#engines/blobs/local/take-bytes.ts";
import type { BlobStore, Upload, Uploads } from "#engines/blobs/port.ts";
import * as refusals from "#engines/blobs/refusals.ts";
import { NoDiskSpace } from "#engines/errors.ts";
import { deletionMsMax, type SharedDependencies } from "./blobs.ts";
import type { UploadsTable } from "./tables.ts";
import { deleteUploads, type Spool, withSpool } from "./upload-bytes.ts";

const expireBatchMax = 500;

export function sharedUploads(
  dependencies: SharedDependencies & {
    readonly random: Random;
    readonly limits: BlobLimits;
    readonly usedBlobs: UsedBlobs;
  },
): Uploads & Pick<BlobStore, "close"> {
  const { rows, bucket, folder, cache, clock, random, limits, usedBlobs } = dependencies;
  /** The uploads that this node is working on. */
  const active = new Map<string, { readonly interruption: Interruption; readonly over: Promise<unknown> }>();
  const newExpiry = () => clock.now() + limits.uploadLifetimeMs;
  let isClosed = false;

  async function find(id: string): Promise<UploadsTable | null> {
    if (!uuidPattern.test(id)) return null;
    const row = await rows.read((db) =>
      db.selectFrom("uploads").selectAll().where("id", "=", id).executeTakeFirst(),
    );
    return row === undefined || row.is_abandoned || row.expires_at <= clock.now() ? null : row;
  }

  async function demand(id: string): Promise<UploadsTable> {
    const row = await find(id);
    if (row === null) throw refusals.noSuchUpload();
    return row;
  }

  /** An owner's uploads, starting with the one that has been inactive the longest. */
  const uploadsOf = (owner: string) =>
    rows.read((db) =>
      db
        .selectFrom("uploads")
        .selectAll()
        .where("owner", "=", owner)
        .where("expires_at", ">", clock.now())
        .orderBy("expires_at")
        .orderBy("id")
        .execute(),
    );

  function demandShare(own: readonly UploadsTable[]): Promise<void> {
    const counted = own.map((row) => ({
      record: { ...viewOf(row), bytesDurable: row.bytes_received },
      bytesCounted: 0,
    }));
    const freeBytes = Number.POSITIVE_INFINITY;
    return demandFairShare(counted, { bytesMax: limits.unusedBytesPerOwnerMax, freeBytes, usedBlobs });
  }

  async function demandRoom(bytes: number): Promise<void> {
    if ((await nodeFiles.freeBytes(cache.folder)) < bytes + limits.diskReserveBytes) throw new NoDiskSpace();
  }

  async function working(
    row: UploadsTable,
    work: (spool: Spool, interruption: Interruption) => Promise<void>,
  ): Promise<Upload> {
    if (isClosed) throw refusals.closing();
    if (active.has(row.id)) throw refusals.uploadBusy();
    const interruption = new Interruption();
    const running = withSpool({ ...dependencies, newExpiry }, row, (spool) =>
      work(spool, interruption),
    ).finally(() => active.delete(row.id));
    active.set(row.id, { interruption, over: Promise.allSettled([running]) });
    await running;
    return viewOf(await demand(row.id));
  }

  async function finishUpload(id: string): Promise<Upload> {
    const row = await demand(id);
    const { bytes_expected: expected, bytes_received: received } = row;
    if (row.media_type !== null) return viewOf(row);
    if (expected !== null && expected !== received) throw refusals.incomplete(received, expected);
    return working(row, (spool) => spool.finish(received));
  }

  /** Deletes the objects of chunks whose upload has ended. An upload's row is always older than its chunks. */
  async function sweepChunks(): Promise<void> {
    if ((await folder.otherClaims()).length > 0) return;
    const { chunks } = await folder.keys();
    for await (const { key } of bucket.list(chunks)) {
      const [id = ""] = key.slice(chunks.length).split(".");
      if (!uuidPattern.test(id)) continue;
      const row = await rows.read((db) =>
        db.selectFrom("uploads").select("media_type").where("id", "=", id).executeTakeFirst(),
      );
      if (row?.media_type !== null) await bucket.remove(key);
    }
  }

  return {
    async beginUpload({ owner, fileName, bytesExpected }) {
      refusals.demandSize(limits, bytesExpected ?? 0, null);
      await folder.keys();
      await demandRoom(bytesExpected ?? 0);
      const row: UploadsTable = {
        id: uuidv7(clock.now(), random),
        owner,
        file_name: cleanFileName(fileName),
        bytes_expected: bytesExpected,
        bytes_received: 0,
        sha256: null,
        media_type: null,
        expires_at: newExpiry(),
        is_abandoned: false,
      };
      // Stored before it's counted, so that many uploads started at the same time can't exceed the limits.
      await rows.write((db) => db.insertInto("uploads").values(row).execute());
      try {
        const own = await uploadsOf(owner);
        const others = own.filter(({ id, media_type }) => id !== row.id && media_type === null);
        // Interrupted uploads must not keep their owner from sending: the oldest makes room for a new one.
        if (others.length >= limits.unfinishedPerOwnerMax) {
          const oldest = others.find(({ id }) => !active.has(id));
          if (oldest === undefined) throw refusals.tooManyUploads(others.length);
          await rows.write((db) => deleteUploads(db, [oldest.id]));
          own.splice(own.indexOf(oldest), 1);
        }
        await demandShare(own);
      } catch (error) {
        await rows.write((db) => deleteUploads(db, [row.id]));
        throw error;
      }
      return bytesExpected === 0 ? finishUpload(row.id) : viewOf(row);
    },
    async upload(id) {
      const row = await find(id);
      return row === null ? null : viewOf(row);
    },
    unfinishedUploads: async (owner) =>
      (await uploadsOf(owner))
        .filter(({ media_type }) => media_type === null)
        .toReversed()
        .map(viewOf),
    async appendToUpload(id, offset, source) {
      const row = await demand(id);
      const { owner, bytes_expected: expected, bytes_received: from } = row;
      if (row.media_type !== null) throw refusals.alreadyFinished();
      if (offset !== from) throw refusals.wrongOffset(from);
      return working(row, async ({ file, hash, saveChunk, finish }, interruption) => {
        const checkpoint = async (bytes: number) => {
          await saveChunk(bytes);
          await demandRoom(0);
          if (expected === null) await demandShare(await uploadsOf(owner));
        };
        const demandFits = async (bytes: number) => refusals.demandSize(limits, bytes, expected);
        await checkpoint(from);
        const silence = watchSilence(clock, limits, interruption);
        const taking = { file, from, hash, demandFits, checkpoint };
        const { bytes, brokenBy } = await takeBytes(source, taking, interruption, silence.heard).finally(
          silence.stop,
        );
        if (bytes === expected) return finish(bytes);
        await saveChunk(bytes);
        if (brokenBy !== null) throw brokenBy.cause;
      });
    },
    /** A sender on another node isn't stopped. Of two chunks for the same offset, the first one counts. */
    async interruptUpload(id) {
      const work = active.get(id);
      work?.interruption.interrupt(refusals.continuedElsewhere());
      await work?.over;
    },
    finishUpload,
    abandonUpload: (id) =>
      rows.write(async (db) => {
        const kept = await db
          .updateTable("uploads")
          .set({ is_abandoned: true, file_name: "" })
          .where("id", "=", id)
          .where("media_type", "is not", null)
          .returning("id")
          .execute();
        if (kept.length === 0) await deleteUploads(db, [id]);
      }),
    async expireUploads() {
      let count = 0;
      for (let batch = expireBatchMax; batch === expireBatchMax; count += batch)
        batch = await rows.write(async (db) => {
          const now = clock.now();
          await db
            .deleteFrom("blob_deletions")
            .where("started_at", "<", now - deletionMsMax)
            .execute();
          const expired = await db
            .selectFrom("uploads")
            .select("id")
            .where("expires_at", "<=", now)
            .limit(expireBatchMax)
            .execute();
          if (expired.length > 0)
            await deleteUploads(
              db,
              expired.map(({ id }) => id),
            );
          return expired.length;
        });
      await sweepChunks();
      return count;
    },
    async close() {
      isClosed = true;
      for (const { interruption } of active.values()) interruption.interrupt(refusals.closing());
      await Promise.all(active.values().map(({ over }) => over));
    },
  };
}

function viewOf(row: UploadsTable): Upload {
  const { id, owner, sha256, media_type: mediaType, bytes_received: bytes } = row;
  return {
    id,
    owner,
    fileName: row.file_name,
    bytesExpected: row.bytes_expected,
    bytesReceived: bytes,
    finished: sha256 === null || mediaType === null ? null : { sha256, bytes, mediaType },
    expiresAt: row.expires_at,
  };
}
