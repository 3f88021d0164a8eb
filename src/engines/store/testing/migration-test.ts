/** Runs one migration on rows as an earlier version stored them. */
import { sql } from "kysely";
import { assert } from "#base/assert.ts";
import { type Migration, tablesOf } from "../port.ts";
import type { TestEngine } from "./each-engine.ts";

type Row = Readonly<Record<string, unknown>>;

/**
 * Stores `rows` by table, and then runs the migration `name` and those after it. Objects are stored as JSON. Returns a
 * function that runs a query.
 */
export async function migrateRows(
  engine: TestEngine,
  t: Parameters<TestEngine["open"]>[0],
  { migrations, name }: { readonly migrations: readonly Migration[]; readonly name: string },
  rows: Readonly<Record<string, readonly Row[]>>,
): Promise<(query: string) => Promise<Row[]>> {
  const at = migrations.findIndex((migration) => migration.name === name);
  assert(at > 0, `there is a migration ${name}`);
  const store = await engine.open(t);
  await store.migrate(migrations.slice(0, at));
  await store.write(async ({ database }) => {
    for (const [table, own] of Object.entries(rows))
      for (const row of own) {
        const columns = sql.join(Object.keys(row).map((column) => sql.id(column)));
        const values = Object.values(row).map((value) =>
          typeof value === "object" && value !== null ? JSON.stringify(value) : value,
        );
        await sql`insert into ${sql.id(table)} (${columns}) values (${sql.join(values)})`.execute(
          tablesOf(database),
        );
      }
  });
  await store.migrate(migrations);
  return async (query) => {
    const { value } = await store.read((database) => sql.raw<Row>(query).execute(tablesOf(database)));
    return value.rows.map((row) => ({ ...row }));
  };
}
