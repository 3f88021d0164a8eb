/**
 * Checks that changesets can carry a schema exactly. Each rule prevents a case in which SQLite would silently lose or
 * change rows on a replica. It checks the actual schema, not the text that created it.
 */
import type { DatabaseSync } from "node:sqlite";
import { AssertionError } from "#base/assert.ts";

interface ForeignKey {
  readonly from: string;
  readonly on_update: string;
  readonly on_delete: string;
}

interface SchemaObject {
  readonly type: string;
  readonly name: string;
  readonly sql: string;
}

/**
 * Throws with every problem if a migration's statements left something that can't be replicated. Only checks what they
 * name, because checking every table after every migration took most of the time of a first start.
 */
export function lintChange(database: DatabaseSync, migration: string, statements: readonly string[]): void {
  const findings = [...findingsIn(database, objectsOf(database, statements.join()))];
  if (findings.length > 0) {
    throw new AssertionError(`Migration ${migration} cannot be replicated:\n- ${findings.join("\n- ")}`);
  }
}

/** What can't be replicated, one sentence each. Empty if everything is fine. */
export function schemaFindings(database: DatabaseSync): string[] {
  return [...findingsIn(database, objectsOf(database))];
}

function objectsOf(database: DatabaseSync, namedIn: string | null = null): SchemaObject[] {
  return database
    .prepare(
      `SELECT type, name, sql FROM main.sqlite_schema WHERE type <> 'index' AND name NOT GLOB 'sqlite_*'
       AND (:namedIn IS NULL OR instr(lower(:namedIn), lower(name)))`,
    )
    .all({ namedIn }) as unknown as SchemaObject[];
}

function* findingsIn(database: DatabaseSync, objects: readonly SchemaObject[]): Generator<string> {
  for (const { type, name, sql } of objects) {
    if (type === "trigger") yield `trigger "${name}": it would fire again where the changeset is applied`;
    else if (type === "view")
      yield `view "${name}": other engines don't support views in migrations: write a query`;
    else if (type === "table") yield* findingsInTable(database, name, sql);
  }
}

const ownTables = new Set(["_meta", "_migrations", "_event_position"]);

function* findingsInTable(database: DatabaseSync, table: string, sql: string): Generator<string> {
  const facts = database
    .prepare("SELECT type, strict FROM pragma_table_list(?) WHERE schema = 'main'")
    .get(table) as {
    type: string;
    strict: number;
  };
  if (facts.type === "virtual" || facts.type === "shadow") {
    yield `table "${table}" is virtual: derived data belongs in its own file, outside the store`;
    return;
  }
  if (table.startsWith("_") && !ownTables.has(table))
    yield `table "${table}": names that start with _ belong to the store`;
  if (facts.strict !== 1) yield `table "${table}" is not STRICT`;
  // STRICT makes every column of a primary key NOT NULL. A test checks this.
  const keys = database
    .prepare("SELECT count(*) AS columns FROM pragma_table_xinfo(?) WHERE pk > 0")
    .get(table);
  if (keys?.columns === 0) yield `table "${table}" has no primary key: its rows would not be captured`;
  if (/\bautoincrement\b/i.test(sql))
    yield `table "${table}" uses AUTOINCREMENT, whose counter is not replicated`;
  if (/\bon\s+conflict\b/i.test(sql))
    yield `table "${table}" has an ON CONFLICT clause: write it where the row is written`;
  if (/\bdeferrable\b/i.test(sql))
    yield `table "${table}" has a deferrable constraint: it would fail at COMMIT, after the log has the entry`;
  const foreignKeys = database
    .prepare('SELECT "from", on_update, on_delete FROM pragma_foreign_key_list(?)')
    .all(table) as unknown as ForeignKey[];
  for (const { from, on_update, on_delete } of foreignKeys) {
    for (const action of [on_update, on_delete]) {
      if (action === "NO ACTION" || action === "RESTRICT") continue;
      yield `table "${table}": the foreign key "${from}" does ${action}, which a replica would do a second time: write it in the command`;
    }
  }
}
