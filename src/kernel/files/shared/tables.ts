/** What nodes with shared storage agree on through the database. The tables are empty if each node has its own files. */
import { type Database, type Migration, type Store, tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "../blob-holds.ts";

/** An upload. Its bytes so far are in `upload_chunks`. */
export interface UploadsTable {
  id: string;
  owner: string;
  file_name: string;
  bytes_expected: number | null;
  bytes_received: number;
  /** Set just before the blob is stored. From then on, the blob isn't deleted. */
  sha256: string | null;
  /** Set once the blob is stored. */
  media_type: string | null;
  expires_at: number;
  /** Deleted after it was finished. It still protects its blob, and counts for its owner. */
  is_abandoned: number;
}

/** A part of an unfinished upload, stored as its own object. */
export interface UploadChunksTable {
  upload_id: string;
  start: number;
  bytes: number;
  sha256: string;
}

export interface SharedTables extends BlobTables {
  /** One row, from the moment that the school uses shared storage. `school_id` names its folder in the bucket. */
  blob_storage: { only_row: number; school_id: string; location: string };
  uploads: UploadsTable;
  upload_chunks: UploadChunksTable;
  /** Blobs that a node is deleting. No upload may store them now, or it would be deleted too. */
  blob_deletions: { sha256: string; started_at: number };
}

/** Their rows only make sense together with one storage, so they stay behind in a move or a restore. */
export const storageTables = ["blob_storage", "blob_deletions", "uploads", "upload_chunks"] as const;

export const sharedStorageMigration: Migration = {
  name: "kernel/0020-shared-storage",
  up: (schema) => [
    schema
      .createTable("blob_storage")
      .addColumn("only_row", "integer", (column) => column.notNull().primaryKey())
      .addColumn("school_id", "text", (column) => column.notNull())
      .addColumn("location", "text", (column) => column.notNull()),
    schema
      .createTable("uploads")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("owner", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("bytes_expected", "integer")
      .addColumn("bytes_received", "integer", (column) => column.notNull())
      .addColumn("sha256", "text")
      .addColumn("media_type", "text")
      .addColumn("expires_at", "integer", (column) => column.notNull())
      .addColumn("is_abandoned", "integer", (column) => column.notNull()),
    schema.createIndex("uploads_by_owner").on("uploads").column("owner"),
    schema.createIndex("uploads_by_sha256").on("uploads").column("sha256"),
    schema.createIndex("uploads_by_expiry").on("uploads").column("expires_at"),
    schema
      .createTable("upload_chunks")
      .addColumn("upload_id", "text", (column) => column.notNull())
      .addColumn("start", "integer", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("upload_chunks_pk", ["upload_id", "start"]),
    schema
      .createTable("blob_deletions")
      .addColumn("sha256", "text", (column) => column.notNull().primaryKey())
      .addColumn("started_at", "integer", (column) => column.notNull()),
  ],
};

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
