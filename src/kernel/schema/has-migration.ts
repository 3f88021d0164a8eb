/** During an upgrade, new code runs on the old schema until every voter has the new version. */
import { PostgresAdapter } from "kysely";
import { appliedMigrations, type Database, tablesOf } from "#engines/store/port.ts";
import { schoolUpdating } from "#shared/final-refusal.ts";
import { Refusal } from "../declare/errors.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";

type Migrations = { _migrations: { name: string } };

const migrationByName = prepared<Migrations>()((db, p: Parameter<{ name: string }>) =>
  db.selectFrom("_migrations").select("name").where("name", "=", p("name")),
);

export function isPostgres(database: Database): boolean {
  return tablesOf(database).getExecutor().adapter instanceof PostgresAdapter;
}

/**
 * Whether a migration has run. Code that checks this is only needed for one release (see docs/design/releases.md). On PostgreSQL, a node
 * runs all migrations before it starts.
 */
export async function hasMigration(database: Database, name: string): Promise<boolean> {
  const applied = database[appliedMigrations];
  if (applied !== undefined) return applied.has(name);
  return isPostgres(database) || (await migrationByName(database, { name })).length > 0;
}

/** The refusal for a call that needs a migration that hasn't run. It isn't `Unavailable`, because retrying or another node won't help. */
export function beingUpdated(): Refusal {
  return new Refusal(schoolUpdating, "The school is being updated. Try again when that's done.");
}
