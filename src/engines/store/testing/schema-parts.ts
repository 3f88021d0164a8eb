/** Compares the schemas of tests, so that they can share databases. Names aren't enough: several have their own `notes`. */
import type { Migration } from "../port.ts";
import { compileMigration, hashOf } from "../sqlite/schema/migration.ts";

/** The slices, tables and indexes of a schema by name, each with a text that differs if they do. */
export type SchemaParts = ReadonlyMap<string, string>;

const created = /^create (?:table|index|unique index) "(\w+)"/;
const movesRows = /^(?:insert|update|delete)\b/;

/** The part of a schema that this migration belongs to. */
export function sliceOf({ name }: Migration): string {
  return name.slice(0, name.indexOf("/") + 1);
}

export function partsOf(migrations: readonly Migration[]): SchemaParts {
  const parts = new Map<string, string>();
  for (const migration of migrations) {
    const known = compileMigration(migration);
    const slice = sliceOf(migration);
    parts.set(slice, `${parts.get(slice) ?? ""} ${known.name} ${hashOf(known)}`);
    for (const [, name] of known.statements.map((statement) => created.exec(statement) ?? []))
      if (name !== undefined) parts.set(name, slice);
  }
  return parts;
}

/** Whether one database can hold both schemas. */
export function fitTogether(one: SchemaParts, other: SchemaParts): boolean {
  return [...one].every(([name, text]) => (other.get(name) ?? text) === text);
}

/** Whether the migrations that `parts` lacks can still run. One that moves rows needs other slices' tables as they were at its turn. */
export function canCatchUp(parts: SchemaParts, migrations: readonly Migration[]): boolean {
  return migrations
    .filter((migration) => !parts.has(sliceOf(migration)))
    .every((migration) => !compileMigration(migration).statements.some((each) => movesRows.test(each)));
}

export function isPartOf(smaller: SchemaParts, larger: SchemaParts): boolean {
  return [...smaller].every(([name, text]) => larger.get(name) === text);
}
