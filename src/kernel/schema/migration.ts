/**
 * Migrations as plain data, so that the next one can be worked out without a database. Nodes compare the SQL of
 * migrations, so the SQL for an existing kind of change must stay the same.
 */
import { type ColumnDefinitionBuilder, CompiledQuery, type SchemaModule, sql } from "kysely";
import type { Migration } from "#engines/store/port.ts";
import { type ColumnType, storedTypes } from "../declare/column.ts";

/** As in SQL, but with our types: `integer not null default 0`. */
export type ColumnDefinition = `${ColumnType}${"" | ` ${string}`}`;

export interface CreateTable {
  readonly createTable: string;
  readonly columns: Readonly<Record<string, ColumnDefinition>>;
  readonly key: readonly string[];
}

export type CreateIndex = {
  readonly createIndex: string;
  readonly on: string;
  readonly isUnique?: true;
  readonly where?: string;
} & ({ readonly columns: readonly string[] } | { readonly expression: string });

export type SchemaChange =
  | CreateTable
  | CreateIndex
  | { readonly addColumn: string; readonly to: string; readonly as: ColumnDefinition }
  | { readonly leaveRoomIn: string }
  /** Written by hand: an `insert`, `update` or `delete` that runs on both databases, and gives the same rows on every node. */
  | { readonly moveRows: string }
  | { readonly dropIndex: string }
  | { readonly dropColumn: string; readonly from: string }
  | { readonly dropTable: string };

export interface GeneratedMigration extends Migration {
  readonly changes: readonly SchemaChange[];
}

/** A migration that makes these changes, in order. */
export function migration(name: string, changes: readonly SchemaChange[]): GeneratedMigration {
  return {
    name,
    changes,
    up: (schema) => changes.flatMap((change) => ("leaveRoomIn" in change ? [] : statementOf(schema, change))),
    leavesRoomIn: changes.flatMap((change) => ("leaveRoomIn" in change ? change.leaveRoomIn : [])),
  };
}

function statementOf(schema: SchemaModule, change: Exclude<SchemaChange, { leaveRoomIn: string }>) {
  if ("createTable" in change) return createTable(schema, change);
  if ("createIndex" in change) return createIndex(schema, change);
  if ("addColumn" in change)
    return schema.alterTable(change.to).addColumn(change.addColumn, ...typeAndRules(change.as));
  if ("moveRows" in change) return { compile: () => CompiledQuery.raw(change.moveRows) };
  if ("dropIndex" in change) return schema.dropIndex(change.dropIndex);
  if ("dropColumn" in change) return schema.alterTable(change.from).dropColumn(change.dropColumn);
  return schema.dropTable(change.dropTable);
}

function createTable(schema: SchemaModule, { createTable: name, columns, key }: CreateTable) {
  let table = schema.createTable(name).addPrimaryKeyConstraint(`${name}_pkey`, key as never[]);
  for (const [column, definition] of Object.entries(columns))
    table = table.addColumn(column, ...typeAndRules(definition));
  return table;
}

function createIndex(schema: SchemaModule, change: CreateIndex) {
  let index = schema.createIndex(change.createIndex).on(change.on);
  index = "columns" in change ? index.columns([...change.columns]) : index.column(sql.raw(change.expression));
  if (change.isUnique) index = index.unique();
  return change.where === undefined ? index : index.where(sql.raw<boolean>(change.where));
}

/** Each engine has its own names for the types. The rest of a definition is the same on both. */
function typeAndRules(definition: ColumnDefinition) {
  const [type, ...rules] = definition.split(" ");
  const withRules = (column: ColumnDefinitionBuilder) =>
    rules.length === 0 ? column : column.modifyEnd(sql.raw(rules.join(" ")));
  return [storedTypes[type as ColumnType], withRules] as const;
}

/** For a migration that is written by hand, after it has moved the values. All nodes have to be stopped for it. */
export const dropColumns = (from: string, columns: readonly string[]): SchemaChange[] =>
  columns.map((dropColumn) => ({ dropColumn, from }));
