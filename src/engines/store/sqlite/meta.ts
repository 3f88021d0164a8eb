/**
 * The store's own tables. `_meta` has the last entry of the log in the database, written in the same transaction as the
 * data. It differs between replicas, so it is written after a batch's changeset is taken. `_migrations` is filled by
 * applying migrations. `_event_position` is replicated like any other table.
 */
import type { DatabaseSync } from "node:sqlite";
import type { Configuration } from "#raft/configuration.ts";
import { decodeConfiguration, encodeConfiguration } from "#raft/configuration-codec.ts";
import type { EntryId } from "#raft/entry.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { requireFormat } from "../other-release.ts";
import type { PlacedConfiguration } from "../replica/configurations.ts";
import { formatVersion } from "./folder.ts";

const applicationId = 0x4c594345; // "LYCE": what `file` and we recognise the database by

export interface Meta extends EntryId {
  readonly storeId: string;
  /** How many migrations have been applied. */
  readonly schemaVersion: number;
}

/** Adds the store's tables to a new, empty database. `configuration` is the first membership of its group. */
export function createMeta(
  database: DatabaseSync,
  storeId: string,
  configuration: Configuration | null = null,
): void {
  database.exec(`PRAGMA journal_mode = WAL; PRAGMA application_id = ${applicationId};
    PRAGMA user_version = ${formatVersion};
    BEGIN IMMEDIATE;
    CREATE TABLE _meta (
      id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1), store_id TEXT NOT NULL,
      applied INTEGER NOT NULL, term INTEGER NOT NULL,
      configuration_index INTEGER NOT NULL DEFAULT 0, configuration TEXT, origin TEXT) STRICT;
    CREATE TABLE _migrations (
      number INTEGER NOT NULL PRIMARY KEY, name TEXT NOT NULL UNIQUE, statements_sha256 TEXT NOT NULL) STRICT;
    CREATE TABLE _event_position (id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1), last INTEGER NOT NULL) STRICT;
    INSERT INTO _meta (id, store_id, applied, term) VALUES (1, '${storeId}', 0, 0);
    INSERT INTO _event_position VALUES (1, 0);
    COMMIT`);
  if (configuration !== null) writeConfiguration(database, { index: 0, configuration });
}

function formatOf(database: DatabaseSync): number {
  return (database.prepare("PRAGMA user_version").get() as { user_version: number }).user_version;
}

/** The newest membership in the database. Null before there was any. */
export function readConfiguration(database: DatabaseSync): PlacedConfiguration | null {
  const row = database.prepare('SELECT configuration_index AS "index", configuration FROM _meta').get();
  const { index, configuration } = row as { index: number; configuration: string | null };
  if (configuration === null) return null;
  return { index, configuration: decodeConfiguration(Buffer.from(configuration)) };
}

/** Call this in the transaction that moves `applied` to the entry or beyond. */
export function writeConfiguration(
  database: DatabaseSync,
  { index, configuration }: PlacedConfiguration,
): void {
  database
    .prepare("UPDATE _meta SET configuration_index = ?, configuration = ?")
    .run(index, Buffer.from(encodeConfiguration(configuration)).toString());
}

/** Where a restored store comes from. Every restored copy has its own history. */
export interface Origin {
  /** The history it came from. */
  readonly storeId: string;
  /** The last entry that it shares with that history. */
  readonly index: number;
  /** When it was restored, in milliseconds UTC. */
  readonly restoredAt: number;
}

/** Null for a store that was never restored. */
export function readOrigin(database: DatabaseSync): Origin | null {
  const row = database.prepare("SELECT origin FROM _meta").get() as { readonly origin: string | null };
  return row.origin === null ? null : (JSON.parse(row.origin) as Origin);
}

/** Starts a new history with this database. It continues to count after `start`. */
export function beginHistory(
  database: DatabaseSync,
  { storeId, start }: { readonly storeId: string; readonly start: EntryId },
): void {
  // A new group with one member. The members of the old group have a different store from now on.
  database
    .prepare(
      "UPDATE _meta SET applied = ?, term = ?, store_id = ?, configuration = NULL, configuration_index = 0",
    )
    .run(start.index, start.term, storeId);
}

export function writeOrigin(database: DatabaseSync, origin: Origin): void {
  database.prepare("UPDATE _meta SET origin = ?").run(JSON.stringify(origin));
}

/** Refuses a file that is not our database or has another format. */
export function requireKnownFormat(database: DatabaseSync, file: string): void {
  const { application_id } = database.prepare("PRAGMA application_id").get() as { application_id: number };
  if (application_id !== applicationId) {
    throw new DataFolderRefused(`${file} isn't a Lyceum database.`);
  }
  requireFormat(file, formatOf(database), formatVersion);
}

export function readMeta(database: DatabaseSync): Meta {
  return database
    .prepare(
      `SELECT applied AS "index", term, store_id AS storeId, (SELECT count(*) FROM _migrations) AS schemaVersion
       FROM _meta`,
    )
    .get() as unknown as Meta;
}
