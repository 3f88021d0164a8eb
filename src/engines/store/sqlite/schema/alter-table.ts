/**
 * SQLite parses the whole schema again for each ALTER TABLE, and several times to drop a column. With hundreds of tables,
 * that took seconds of a first start. An empty table is therefore altered in a database of its own, and created again.
 */
import { DatabaseSync } from "node:sqlite";

/** Renaming is left out, because it also changes the foreign keys of other tables. */
const changesOneTable = /^alter table "(\w+)" (?:add|drop) column /;

/** Runs one statement of a migration, with the same result as `database.exec`. Foreign keys must be off. */
export function runStatement(database: DatabaseSync, statement: string): void {
  const table = changesOneTable.exec(statement)?.[1];
  if (table === undefined || database.prepare(`SELECT 1 FROM "${table}"`).get() !== undefined) {
    database.exec(statement);
    return;
  }
  using alone = new DatabaseSync(":memory:", { enableForeignKeyConstraints: false });
  alone.exec(`${definitionOf(database, table)}; ${statement}`);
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
