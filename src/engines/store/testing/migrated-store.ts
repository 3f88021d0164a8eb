/** SQLite stores for tests that open in milliseconds: copies of one that was migrated once per process. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Clock, ManualClock } from "#base/clock.ts";
import type { Migration, Store } from "../port.ts";
import { openSqliteStore } from "../sqlite/open.ts";
import { compileMigration, hashOf } from "../sqlite/schema/migration.ts";

/** Filling, copying and scanning log files of the usual size takes longer than most tests. */
const limits = { segmentBytes: 1 << 19 };

const templates = new Map<string, Promise<string>>();
let templatesFolder: string | null = null;

const hashes = new WeakMap<Migration, string>();

/** The same text for the same migrations. Names aren't enough, because several tests have their own `notes`. */
export function schemaOf(migrations: readonly Migration[]): string {
  return migrations
    .map((migration) => {
      const hash = hashes.get(migration) ?? hashOf(compileMigration(migration));
      hashes.set(migration, hash);
      return `${migration.name} ${hash}`;
    })
    .join();
}

/** A store in `folder`, which must not exist yet. Without `migrations`, it has no tables. */
export async function openMigratedStore(
  folder: string,
  clock: Clock,
  migrations?: readonly Migration[],
): Promise<Store> {
  if (migrations === undefined) return openSqliteStore({ folder, clock, limits });
  const template = templates.get(schemaOf(migrations)) ?? createTemplate(migrations);
  templates.set(schemaOf(migrations), template);
  cpSync(await template, folder, { recursive: true });
  const store = await openSqliteStore({ folder, clock, limits });
  await store.migrate(migrations);
  return store;
}

async function createTemplate(migrations: readonly Migration[]): Promise<string> {
  templatesFolder ??= folderUntilExit();
  const folder = join(templatesFolder, String(templates.size));
  const store = await openSqliteStore({ folder, clock: new ManualClock(), limits });
  await store.migrate(migrations);
  await store.close();
  return folder;
}

function folderUntilExit(): string {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-templates-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
