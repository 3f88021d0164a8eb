/** SQLite stores for tests that open in milliseconds: copies of one that was migrated once per process. */
import { randomUUID } from "node:crypto";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Clock, ManualClock } from "#base/clock.ts";
import type { Migration, Store } from "../port.ts";
import { openSqliteStore } from "../sqlite/open.ts";
import { isPartOf, partsOf, type SchemaParts } from "./schema-parts.ts";

/**
 * Filling, copying and scanning log files of the usual size takes longer than most tests. So does starting a thread for
 * checkpoints, so the store makes them between its batches. Each reader parses the schema and prepares its own statements.
 */
const limits = { segmentBytes: 1 << 19, walWorkerBytes: Number.POSITIVE_INFINITY, readersMax: 2 };

interface Template {
  readonly folder: string;
  readonly parts: SchemaParts;
}

/** Migrated stores to copy from, the one with the largest schema first. */
const templates: Template[] = [];
let templatesFolder: string | null = null;

/** A store in `folder`, which must not exist yet. Without `migrations`, it has no tables. */
export async function openMigratedStore(
  folder: string,
  clock: Clock,
  migrations?: readonly Migration[],
): Promise<Store> {
  if (migrations === undefined) return openSqliteStore({ folder, clock, limits });
  return openCopy(await templateFor(migrations), folder, clock, migrations);
}

/** The template with these migrations. A new one starts from the largest existing template whose schema is a subset of theirs. */
async function templateFor(migrations: readonly Migration[]): Promise<Template> {
  const parts = partsOf(migrations);
  const closest = templates.find((each) => isPartOf(each.parts, parts));
  if (closest?.parts.size === parts.size) return closest;
  templatesFolder ??= folderUntilExit();
  const parent = templatesFolder;
  async function startFrom(original: Template | undefined): Promise<Template> {
    const folder = join(parent, randomUUID());
    await (await openCopy(original, folder, new ManualClock(), migrations)).close();
    return { folder, parts };
  }
  // A slice's migrations can move rows from a column that the smaller template has already dropped.
  const template = await startFrom(closest).catch(() => startFrom(undefined));
  templates.push(template);
  templates.sort((one, other) => other.parts.size - one.parts.size);
  return template;
}

async function openCopy(
  original: Template | undefined,
  folder: string,
  clock: Clock,
  migrations: readonly Migration[],
): Promise<Store> {
  if (original !== undefined) cpSync(original.folder, folder, { recursive: true });
  const store = await openSqliteStore({ folder, clock, limits });
  try {
    await store.migrate(migrations);
  } catch (error) {
    await store.close();
    throw error;
  }
  return store;
}

function folderUntilExit(): string {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-templates-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
