/** The kernel's own tables: their migrations, in order, and the columns with personal data. */

import { moveMigration } from "#engines/store/move/move-table.ts";
import type { Migration } from "#engines/store/port.ts";
import { keyringMigrations } from "./access/keyring.ts";
import { openingMigrations } from "./access/restored-copy.ts";
import { auditMigrations } from "./audit/audit.ts";
import { idempotencyMigrations } from "./audit/idempotency-records.ts";
import type { Slice, TableFacts } from "./declare/slice.ts";
import { encryptionMigration } from "./encryption/tables.ts";
import { eventLogMigrations, jobQueuesMigration } from "./events/event-log-tables.ts";
import { blobMigrations } from "./files/blob-holds.ts";
import { sharedStorageMigration } from "./files/shared/tables.ts";
import { roomsMigration } from "./rooms/leases.ts";

export const kernelMigrations: readonly Migration[] = [
  ...idempotencyMigrations,
  ...auditMigrations,
  ...eventLogMigrations,
  ...blobMigrations,
  ...keyringMigrations,
  ...openingMigrations,
  jobQueuesMigration,
  roomsMigration,
  sharedStorageMigration,
  moveMigration,
  encryptionMigration,
];

/** The tables that the kernel creates. Idempotency records can contain names. They are kept for days and erased by actor. */
export const kernelTables: Readonly<Record<string, TableFacts>> = {
  idempotency_records: { personal: ["outcome"] },
  audit_entries: { personal: ["address", "agent"], distributedBy: "id" },
  audit_subjects: { personal: [], distributedBy: "entry_id" },
  event_log: { personal: [], distributedBy: "position" },
  subscriber_cursors: { personal: [] },
  jobs: { personal: [] },
  blobs: { personal: [] },
  blob_holders: { personal: [] },
  blob_storage: { personal: [] },
  blob_deletions: { personal: [] },
  uploads: { personal: ["file_name"] },
  upload_chunks: { personal: [] },
  school_move: { personal: [] },
  kernel_keys: { personal: [] },
  master_keys: { personal: [] },
  encryption_progress: { personal: [] },
  kernel_openings: { personal: [] },
  room_leases: { personal: [] },
  room_idempotency_records: { personal: [] },
};

/** The schema of a kernel with these slices, in the order of its migrations. */
export function migrationsOf(slices: readonly Slice[]): Slice["migrations"] {
  return [...kernelMigrations, ...slices.flatMap((slice) => slice.migrations)];
}

/** The tables that are distributed on Citus, each with the column that decides a row's shard. */
export function distributionOf(slices: readonly Pick<Slice, "tables">[]): Map<string, string> {
  const tables = [kernelTables, ...slices.map((slice) => slice.tables)].flatMap((each) =>
    Object.entries(each),
  );
  return new Map(
    tables.flatMap(([table, { distributedBy }]) =>
      distributedBy === undefined ? [] : [[table, distributedBy]],
    ),
  );
}
