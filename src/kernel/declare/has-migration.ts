/** During an upgrade, new code runs on the old schema until every voter has the new version. */
import { PostgresAdapter } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Parameter, prepared } from "./prepared.ts";

const migrationByName = prepared<{ _migrations: { name: string } }>()((db, p: Parameter<{ name: string }>) =>
  db.selectFrom("_migrations").select("name").where("name", "=", p("name")),
);

/** Whether a migration of this version has run. On PostgreSQL, a node runs them all before it starts. */
export async function hasMigration(database: Database, name: string): Promise<boolean> {
  if (tablesOf(database).getExecutor().adapter instanceof PostgresAdapter) return true;
  return (await migrationByName(database, { name })).length > 0;
}
