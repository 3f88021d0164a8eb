/**
 * SQLite parses the whole schema again for each ALTER TABLE, and several times to drop a column. With hundreds of tables,
 * that took seconds of a first start. An empty table is therefore altered in a database of its own, and created again.
 */
import { DatabaseSync } from "node:sqlite";

/** Renaming is left out, because it also changes the foreign keys of other tables. */
const changesOneTable = /^alter table "(\w+)" (?:add|drop) column /;

/** Runs a migration's statements, with the same result as `database.exec`. Foreign keys must be off. Roll back if it throws. */
export function runStatements(database: DatabaseSync, statements: readonly string[]): void {
  const tables = statements.map((statement) => changesOneTable.exec(statement)?.[1]);
  const waiting: string[] = [];
  for (const [at, statement] of statements.entries()) {
    const table = tables[at];
    if (table === undefined) database.exec(statement);
    else if (table === tables[at + 1]) waiting.push(statement);
    else alterTable(database, table, [...waiting.splice(0), statement].join(";"));
  }
}

function alterTable(database: DatabaseSync, table: string, changes: string): void {
  if (database.prepare(`SELECT 1 FROM "${table}"`).get() !== undefined) {
    database.exec(changes);
    return;
  }
  using alone = new DatabaseSync(":memory:", { enableForeignKeyConstraints: false });
  alone.exec(`${definitionOf(database, table)}; ${changes}`);
  database.exec(`DROP TABLE "${table}"; ${definitionOf(alone, table)}`);
}

/** The statements that create a table and its indexes. Their order is kept, because the query planner breaks ties by it. */
function definitionOf(database: DatabaseSync, table: string): string {
  return database
    .prepare("SELECT sql FROM sqlite_schema WHERE tbl_name = ? AND sql IS NOT NULL ORDER BY rowid")
    .all(table)
    .map(({ sql }) => sql)
    .join(";");
}
