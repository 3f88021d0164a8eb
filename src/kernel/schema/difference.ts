/**
 * Works out the next migration: what the declarations have that the migrations so far don't. In a rolling update, two
 * releases use one database, so a change must not break the queries of either.
 */
import { isDeepStrictEqual } from "node:util";
import { assert, present } from "#base/assert.ts";
import type { Column } from "../declare/column.ts";
import type { DeclaredTables, Index } from "../declare/table.ts";
import {
  type ColumnDefinition,
  type CreateIndex,
  type CreateTable,
  type GeneratedMigration,
  migration,
  type SchemaChange,
} from "./migration.ts";

export interface Difference {
  readonly changes: readonly SchemaChange[];
  /** What isn't safe in a rolling update, and what to do instead. */
  readonly problems: readonly string[];
}

/** A change, or why it can't be made. */
type Finding = SchemaChange | string;
type Schema = ReturnType<typeof schemaAfter>;

/** Compares the declarations with what the migrations create. The order of columns doesn't count. */
export function differenceOf(tables: DeclaredTables, migrations: readonly GeneratedMigration[]): Difference {
  const before = schemaAfter(migrations.flatMap(({ changes }) => changes));
  const declared = creationOf(tables);
  const findings = [
    ...removals(before, schemaAfter(declared)),
    ...declared.flatMap((change) => [...additions(before, change)]),
  ];
  return {
    changes: findings.filter((finding) => typeof finding !== "string"),
    problems: findings.filter((finding) => typeof finding === "string"),
  };
}

/** The `tables` and `migrations` of a slice that only exists in a test, and so has no history. */
export function withoutHistory(slice: string, tables: DeclaredTables) {
  return { tables, migrations: [migration(`${slice}/0001-initial`, creationOf(tables))] };
}

function creationOf(tables: DeclaredTables): SchemaChange[] {
  return Object.entries(tables).flatMap(([name, { columns, key, unique, indexes, leavesRoom }]) => [
    {
      createTable: name,
      columns: Object.fromEntries(
        Object.entries(columns).map(([each, column]) => [each, definitionOf(column)]),
      ),
      key,
    },
    ...indexesOn(name, unique).map((index) => ({ ...index, isUnique: true as const })),
    ...indexesOn(name, indexes),
    ...(leavesRoom ? [{ leaveRoomIn: name }] : []),
  ]);
}

function indexesOn(on: string, indexes: Readonly<Record<string, Index>> = {}): CreateIndex[] {
  return Object.entries(indexes).map(([createIndex, index]) => ({
    createIndex,
    on,
    ...("length" in index ? { columns: index } : index),
  }));
}

function definitionOf({ spec }: Column): ColumnDefinition {
  const type: ColumnDefinition = spec.isNullable ? spec.type : `${spec.type} not null`;
  if (spec.default === undefined) return type;
  if (typeof spec.default === "string") return `${type} default '${spec.default.replaceAll("'", "''")}'`;
  assert(typeof spec.default === "number", "a default is stored as a text or a number");
  return `${type} default ${spec.default}`;
}

function schemaAfter(changes: readonly SchemaChange[]) {
  const tables = new Map<
    string,
    { key: readonly string[]; columns: Map<string, ColumnDefinition>; leavesRoom?: true }
  >();
  const indexes = new Map<string, CreateIndex>();
  const tableNamed = (name: string) => present(tables.get(name), `a migration has created ${name}`);
  for (const change of changes) {
    if ("createTable" in change)
      tables.set(change.createTable, { key: change.key, columns: new Map(Object.entries(change.columns)) });
    else if ("createIndex" in change) indexes.set(change.createIndex, change);
    else if ("addColumn" in change) tableNamed(change.to).columns.set(change.addColumn, change.as);
    else if ("leaveRoomIn" in change) tableNamed(change.leaveRoomIn).leavesRoom = true;
    else if ("dropIndex" in change) indexes.delete(change.dropIndex);
    else if ("dropColumn" in change) tableNamed(change.from).columns.delete(change.dropColumn);
    else if ("dropTable" in change) tables.delete(change.dropTable);
  }
  return { tables, indexes };
}

/** Indexes come first, because SQLite can't drop a column that has one. */
function* removals(before: Schema, after: Schema): Generator<Finding> {
  for (const [name, index] of before.indexes) {
    if (isDeepStrictEqual(index, after.indexes.get(name))) continue;
    yield index.isUnique && after.tables.has(index.on)
      ? `Older nodes rely on the unique index ${name}. Keep it, or add a new table.`
      : { dropIndex: name };
  }
  for (const [name, { columns }] of before.tables) {
    const kept = after.tables.get(name)?.columns;
    if (kept === undefined) yield { dropTable: name };
    else
      for (const [column, definition] of columns) {
        if (kept.has(column)) continue;
        yield isRequired(definition)
          ? `Older nodes write ${name}.${column}, because it's required. Keep it, or add a new table.`
          : { dropColumn: column, from: name };
      }
  }
}

/** The part of a declared change that is still missing. */
function* additions(before: Schema, change: SchemaChange): Generator<Finding> {
  if ("createTable" in change) yield* additionsToTable(before, change);
  if ("leaveRoomIn" in change && !before.tables.get(change.leaveRoomIn)?.leavesRoom) yield change;
  if ("createIndex" in change && !isDeepStrictEqual(change, before.indexes.get(change.createIndex)))
    yield change.isUnique && before.tables.has(change.on)
      ? `Existing rows and older nodes may break the unique index ${change.createIndex}. Check for duplicates in the command, or add a new table.`
      : change;
}

function* additionsToTable(before: Schema, table: CreateTable): Generator<Finding> {
  const name = table.createTable;
  for (const column of table.key)
    if (!table.columns[column]?.includes(" not null"))
      yield `${name}.${column} is in the key, so it can't be orNull.`;
  const old = before.tables.get(name);
  if (old === undefined) return yield table;
  if (!isDeepStrictEqual(old.key, table.key)) yield `The key of ${name} can't change. Add a new table.`;
  for (const [column, definition] of Object.entries(table.columns)) {
    const was = old.columns.get(column);
    if (was === definition) continue;
    if (was !== undefined)
      yield `${name}.${column} can't change from "${was}" to "${definition}". Add a new column.`;
    else if (isRequired(definition))
      yield `Older nodes don't write ${name}.${column}. Give it orNull or withDefault.`;
    else yield { addColumn: column, to: name, as: definition };
  }
}

/** Whether an insert fails without a value for the column. */
function isRequired(definition: ColumnDefinition): boolean {
  return definition.endsWith(" not null");
}
