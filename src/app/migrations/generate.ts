/** `npm run migration -- SLICE NAME` adds what has changed in a slice's `tables.ts` to its `migrations.ts`. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { DeclaredTables } from "#kernel/declare/table.ts";
import { differenceOf } from "#kernel/schema/difference.ts";
import type { GeneratedMigration, SchemaChange } from "#kernel/schema/migration.ts";

const root = join(import.meta.dirname, "../../..");

const usage = `Usage: npm run migration -- SLICE NAME [--drop]
SLICE is a slice's name, kernel, or a folder with a tables.ts. NAME says what changes, such as add-due-dates.`;

const emptyFile = `/** Generated from tables.ts by \`npm run migration\`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
];
`;

/** Loads only these two files, because a new slice's `slice.ts` can't be loaded before it has migrations. */
async function load(folder: string) {
  const exportsOf = async (file: string): Promise<Record<string, unknown>> =>
    existsSync(join(folder, file)) ? import(pathToFileURL(join(folder, file)).href) : {};
  const declared = Object.entries(await exportsOf("tables.ts")).filter(([name]) => name.endsWith("Tables"));
  return {
    tables: Object.assign({}, ...declared.map(([, tables]) => tables)) as DeclaredTables,
    migrations: ((await exportsOf("migrations.ts")).migrations ?? []) as readonly GeneratedMigration[],
  };
}

/** Only a person knows whether the last release still uses a table or column. A rename looks like this too. */
function unconfirmedDrops(changes: readonly SchemaChange[]): string[] {
  return changes
    .flatMap((change) => {
      if ("dropColumn" in change) return `${change.from}.${change.dropColumn}`;
      return "dropTable" in change ? change.dropTable : [];
    })
    .map(
      (name) => `This would delete ${name} with its data. If the last release doesn't use it, add --drop.`,
    );
}

function append(file: string, name: string, changes: readonly SchemaChange[]): void {
  const before = existsSync(file) ? readFileSync(file, "utf8") : emptyFile;
  const added = `migration("${name}", [\n${changes.map((change) => JSON.stringify(change)).join(",\n")}])`;
  const openList = before.slice(0, before.lastIndexOf("];")).trimEnd();
  // The script formats it afterwards.
  writeFileSync(file, `${openList}${openList.endsWith(")") ? "," : ""}\n${added}];\n`);
}

/** Adds the next migration in `folder`. Returns why it didn't, or an empty list. */
export async function addMigration(folder: string, what: string, mayDrop = false): Promise<string[]> {
  const { tables, migrations } = await load(folder);
  const { changes, problems } = differenceOf(tables, migrations);
  const reasons = [...problems, ...(mayDrop ? [] : unconfirmedDrops(changes))];
  if (reasons.length > 0) return reasons;
  if (changes.length === 0) return ["The migrations already match what tables.ts exports as <slice>Tables."];
  // A migration that is written by hand can skip numbers, to run after one of another slice.
  const last = Number(/\/(\d+)/.exec(migrations.at(-1)?.name ?? "")?.[1] ?? 0);
  const number = String(last + 1).padStart(4, "0");
  append(join(folder, "migrations.ts"), `${basename(folder)}/${number}-${what}`, changes);
  return [];
}

if (import.meta.main) {
  const words = process.argv.slice(2);
  const [slice = "", what = "", ...unknown] = words.filter((word) => word !== "--drop");
  const folder = ["src/slices", "src", "."]
    .map((parent) => resolve(root, parent, slice))
    .find((each) => existsSync(join(each, "tables.ts")));
  const reasons =
    folder !== undefined && /^[a-z0-9][a-z0-9-]*$/.test(what) && unknown.length === 0
      ? await addMigration(folder, what, words.includes("--drop"))
      : [usage];
  if (reasons.length === 0) console.log(`Added to migrations.ts in ${folder}. Review it before you commit.`);
  else {
    console.error(reasons.join("\n"));
    process.exitCode = 1;
  }
}
