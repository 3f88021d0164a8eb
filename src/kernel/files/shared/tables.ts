/** What nodes with shared storage agree on through the database. The tables are empty if each node has its own files. */
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { flag, integer, text } from "../../declare/column.ts";
import { declareTables, type RowsOf, table } from "../../declare/table.ts";
import type { BlobTables } from "../blob-holds.ts";

export const sharedStorageTables = declareTables({
  /** One row, from the moment that the school uses shared storage. `school_id` names its folder in the bucket. */
  blob_storage: table({
    columns: { only_row: integer, school_id: text, location: text },
    key: ["only_row"],
    personal: [],
  }),

  /** An upload. Its bytes so far are in `upload_chunks`. */
  uploads: table({
    columns: {
      id: text,
      owner: text,
      file_name: text,
      bytes_expected: integer.orNull,
      bytes_received: integer,
      /** Set just before the blob is stored. From then on, the blob isn't deleted. */
      sha256: text.orNull,
      /** Set once the blob is stored. */
      media_type: text.orNull,
      expires_at: integer,
      /** Set if the upload was deleted after it had finished. Its row still protects its blob, and counts toward its owner's limit. */
      is_abandoned: flag,
    },
    key: ["id"],
    indexes: {
      uploads_by_owner: ["owner"],
      uploads_by_sha256: ["sha256"],
      uploads_by_expiry: ["expires_at"],
    },
    personal: ["file_name"],
  }),

  /** A part of an unfinished upload, stored as its own object. */
  upload_chunks: table({
    columns: { upload_id: text, start: integer, bytes: integer, sha256: text },
    key: ["upload_id", "start"],
    personal: [],
  }),

  /** Blobs that a node is deleting. No upload may store them now, or it would be deleted too. */
  blob_deletions: table({
    columns: { sha256: text, started_at: integer },
    key: ["sha256"],
    personal: [],
  }),
});

type SharedStorageTables = RowsOf<typeof sharedStorageTables>;
export type UploadsTable = SharedStorageTables["uploads"];
export type UploadChunksTable = SharedStorageTables["upload_chunks"];

export type SharedTables = BlobTables & SharedStorageTables;

/** Tables whose rows describe one particular storage, so they aren't carried over in a move or a restore. */
export const storageTables = ["blob_storage", "blob_deletions", "uploads", "upload_chunks"] as const;

const sharedTables = (database: Database) => tablesOf<SharedTables>(database);
export type SharedDatabase = ReturnType<typeof sharedTables>;

/** Reads and writes these tables. Reads are strong, because the last request may have gone to another node. */
export function sharedRows(store: Pick<Store, "read" | "write">) {
  return {
    read: async <T>(work: (db: SharedDatabase) => Promise<T>) =>
      (await store.read((database) => work(sharedTables(database)), { strong: true })).value,
    write: async <T>(work: (db: SharedDatabase) => Promise<T>) =>
      (await store.write(({ database }) => work(sharedTables(database)))).value,
  };
}
export type SharedRows = ReturnType<typeof sharedRows>;
