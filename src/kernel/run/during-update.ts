/** Until every node is updated, new operations don't find their tables. That's expected, so it isn't shown as a bug. */
import type { Store } from "#engines/store/port.ts";
import type { Slice } from "../declare/slice.ts";
import { beingUpdated, hasMigration } from "../schema/has-migration.ts";
import { migrationsOf } from "../tables.ts";

/** SQLite's words. PostgreSQL is migrated before new code runs. */
const missingSchema = /^no such (?:table|column)|has no column named/;
/** What a leader of an older version says about a new command. */
const missingOperation = /^There is no operation named/;

/** Throws a refusal if the error comes from a migration that is still waiting. Otherwise throws the error. */
export async function refuseIfUpdating(
  { store, slices }: { readonly store: Pick<Store, "read">; readonly slices: readonly Slice[] },
  error: unknown,
): Promise<never> {
  const isMissing =
    error instanceof Error && (missingSchema.test(error.message) || missingOperation.test(error.message));
  throw isMissing && (await pendingMigrations(store, slices)) > 0 ? beingUpdated() : error;
}

/** How many migrations of this version haven't run yet. Always 0 on PostgreSQL. */
export async function pendingMigrations(
  store: Pick<Store, "read">,
  slices: readonly Slice[],
): Promise<number> {
  const { value } = await store.read(async (database) => {
    let count = 0;
    for (const { name } of migrationsOf(slices)) if (!(await hasMigration(database, name))) count++;
    return count;
  });
  return value;
}
