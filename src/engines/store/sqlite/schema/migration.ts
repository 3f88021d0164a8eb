/**
 * Schema changes as entries of the log. The node that proposes one creates the SQL text, and every replica runs that
 * text. A migration is alone in its batch, because a session silently loses rows of a table that is created in it.
 */
import { createHash } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import { DummyDriver, Kysely, SqliteAdapter, SqliteIntrospector, SqliteQueryCompiler } from "kysely";
import { assert } from "#base/assert.ts";
import type { Migration } from "../../port.ts";
import { runStatements } from "./alter-table.ts";
import { lintChange } from "./lint.ts";

/** A migration as it is in the log. */
export interface CompiledMigration {
  readonly name: string;
  readonly statements: readonly string[];
}

const builder = new Kysely<unknown>({
  dialect: {
    createAdapter: () => new SqliteAdapter(),
    createDriver: () => new DummyDriver(),
    createIntrospector: (database) => new SqliteIntrospector(database),
    createQueryCompiler: () => new SqliteQueryCompiler(),
  },
});

const namePattern = /^[a-z0-9-]+\/\d{4}-[a-z0-9-]+$/;
const allowed =
  /^(create table|create (unique )?index|alter table|drop table|drop index|insert into|update|delete from) /i;

/** Caches the SQL of each migration, because a process can open many stores with the same migrations. */
const compiled = new WeakMap<Migration, CompiledMigration>();

/** Creates the SQL text of a migration for SQLite: STRICT tables, no parameters, and nothing that changesets can't carry. */
export function compileMigration(migration: Migration): CompiledMigration {
  const result = compiled.get(migration) ?? compile(migration);
  compiled.set(migration, result);
  return result;
}

function compile(migration: Migration): CompiledMigration {
  const { name } = migration;
  assert(namePattern.test(name), `a migration is named <slice>/<4 digits>-<what>, not ${name}`);
  const statements = migration.up(builder.schema).map((statement) => {
    const { sql, parameters } = statement.compile();
    assert(parameters.length === 0, `${name}: a schema change has no parameters: ${sql}`);
    assert(
      allowed.test(sql),
      `${name}: a migration only changes tables and indexes, and moves rows, not: ${sql}`,
    );
    return /^create table /i.test(sql) ? `${sql} strict` : sql;
  });
  return { name, statements };
}

export function encodeMigration(migration: CompiledMigration): Uint8Array {
  return Buffer.from(JSON.stringify(migration));
}

export function decodeMigration(payload: Uint8Array): CompiledMigration {
  return JSON.parse(Buffer.from(payload).toString()) as CompiledMigration;
}

/** Runs the statements in the open transaction and records them as migration `number`. The same on every replica. */
export function runMigration(database: DatabaseSync, migration: CompiledMigration, number: number): void {
  runStatements(database, migration.statements);
  lintChange(database, migration.name, migration.statements);
  database
    .prepare("INSERT INTO _migrations (number, name, statements_sha256) VALUES (?, ?, ?)")
    .run(number, migration.name, hashOf(migration));
}

/** Which of `migrations` still have to run, in order, which have run, and which had another text then. */
export function pendingMigrations(
  database: DatabaseSync,
  migrations: readonly CompiledMigration[],
): { pending: CompiledMigration[]; applied: string[]; changed: string[] } {
  const applied = new Map(
    (
      database.prepare("SELECT name, statements_sha256 AS hash FROM _migrations ORDER BY number").all() as {
        name: string;
        hash: string;
      }[]
    ).map(({ name, hash }) => [name, hash]),
  );
  assert(
    new Set(migrations.map(({ name }) => name)).size === migrations.length,
    "no two migrations have the same name",
  );
  return {
    pending: migrations.filter(({ name }) => !applied.has(name)),
    applied: [...applied.keys()],
    changed: migrations
      .filter((migration) => applied.has(migration.name) && applied.get(migration.name) !== hashOf(migration))
      .map(({ name }) => name),
  };
}

/** Caches the hashes, because a first start compares all migrations again after running each one. */
const hashes = new WeakMap<CompiledMigration, string>();

/** Tells two versions of a migration's text apart. */
export function hashOf(migration: CompiledMigration): string {
  const hash =
    hashes.get(migration) ?? createHash("sha256").update(migration.statements.join(";\n")).digest("hex");
  hashes.set(migration, hash);
  return hash;
}
