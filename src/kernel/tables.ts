/** The kernel's own tables: their migrations, in order, and the columns with personal data. */
import type { Migration } from "#engines/store/port.ts";
import { auditMigrations } from "./audit.ts";
import { blobMigrations } from "./blob-holds.ts";
import { feedMigrations, jobQueuesMigration } from "./feed-tables.ts";
import { keyringMigrations } from "./keyring.ts";
import { receiptMigrations } from "./receipts.ts";
import { openingMigrations } from "./restored-copy.ts";
import type { TableFacts } from "./slice.ts";

export const kernelMigrations: readonly Migration[] = [
  ...receiptMigrations,
  ...auditMigrations,
  ...feedMigrations,
  ...blobMigrations,
  ...keyringMigrations,
  ...openingMigrations,
  jobQueuesMigration,
];

/** The tables that the kernel creates. Receipts can contain names. They are kept for days and erased by actor. */
export const kernelTables: Readonly<Record<string, TableFacts>> = {
  receipts: { personal: ["outcome"] },
  audit_entries: { personal: ["address", "agent"] },
  audit_subjects: { personal: [] },
  feed_events: { personal: [] },
  followers: { personal: [] },
  jobs: { personal: [] },
  blobs: { personal: [] },
  blob_holders: { personal: [] },
  kernel_keys: { personal: [] },
  kernel_openings: { personal: [] },
};
