/** Exports, merges and erasures also run during an upgrade, when some tables don't exist yet. */
import type { Database } from "#engines/store/port.ts";
import { hasMigration, migratedSlices } from "../declare/has-migration.ts";
import type { Slice } from "../declare/slice.ts";

/** The slices whose `person` only names tables that exist. */
export async function withExistingTables(database: Database, slices: readonly Slice[]): Promise<Slice[]> {
  const found: Slice[] = [];
  for (const slice of await migratedSlices(database, slices)) {
    const tables = { ...slice.person.tables };
    for (const [name, table] of Object.entries(tables)) {
      const addedBy = table === "nobody" ? undefined : table.addedBy;
      if (addedBy !== undefined && !(await hasMigration(database, addedBy))) tables[name] = "nobody";
    }
    found.push({ ...slice, person: { ...slice.person, tables } });
  }
  return found;
}
