/** The migrations that schools have run, each with a hash of its SQL. A node refuses its data if one has changed. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compileMigration, hashOf } from "#engines/store/sqlite/schema/migration.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { slices } from "../slices.ts";

const file = join(import.meta.dirname, "released.json");

function currentHashes(): Record<string, string> {
  return Object.fromEntries(migrationsOf(slices).map((each) => [each.name, hashOf(compileMigration(each))]));
}

/** Records every migration of this version as released. */
export function freezeMigrations(): void {
  writeFileSync(file, `${JSON.stringify(currentHashes(), null, 2)}\n`);
}

/** The names of released migrations that are now different or gone. */
export function changedSinceRelease(): string[] {
  const released = JSON.parse(readFileSync(file, "utf8")) as Record<string, string>;
  const current = currentHashes();
  return Object.keys(released).filter((name) => released[name] !== current[name]);
}
