/** The manifest of a backup: every file with its hash, and the number of rows in each table. */
import { z } from "zod";

export const backupFormat = 2;
/** The first file, with a migration on each line. So a restore can refuse another release before it unpacks anything. */
export const migrationsName = "migrations.txt";
export const databaseName = "database.sqlite";
export const manifestName = "manifest.json";

export function blobName(sha256: string): string {
  return `blobs/${sha256}`;
}

export const Manifest = z.object({
  format: z.literal(backupFormat),
  /** The version of Lyceum that created the backup. */
  version: z.string(),
  /** Milliseconds UTC. */
  createdAt: z.int(),
  /** The position of the database in the store. */
  position: z.int(),
  files: z.array(z.object({ name: z.string(), bytes: z.int(), sha256: z.string() })),
  rows: z.record(z.string(), z.int()),
});
export type Manifest = z.output<typeof Manifest>;
