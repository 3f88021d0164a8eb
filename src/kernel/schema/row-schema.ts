/** Checks a row that comes from outside the school, such as in an imported file, against its table's declaration. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { Column, Columns } from "../declare/column.ts";
import type { Table } from "../declare/table.ts";

type Fields<Group extends Columns> = { -readonly [Name in keyof Group]: z.ZodType<Group[Name]["value"]> };

/** The columns like `text.as<Role>()`. Only the compiler knows their values, so they need a schema. */
type Narrowed<Group extends Columns> = {
  [Name in keyof Group]: NonNullable<Group[Name]["value"]> extends string
    ? string extends Group[Name]["value"]
      ? never
      : Name
    : never;
}[keyof Group];

/** A time in milliseconds UTC that every calendar can show. */
export const storedInstant = z
  .int()
  .min(0)
  .max(Date.UTC(3000, 0, 1));

/** The schema for a column that isn't exported or imported. An export writes `value`, and an import ignores what the file says. */
export function reset<const Value>(value: Value): z.ZodType<Value> {
  return z
    .unknown()
    .optional()
    .transform(() => value);
}

/**
 * The schema of a table's rows. Without a field in `given`, a text is short, a number is from 0 to a billion, and JSON
 * has the limits of its column's schema. The course, the people and the version are reset.
 */
export function rowSchema<Group extends Columns>(
  table: Table<Group>,
  given: NoInfer<Partial<Fields<Group>> & Pick<Fields<Group>, Narrowed<Group>>>,
): z.ZodObject<Fields<Group>> {
  const people = [...(table.person?.authored ?? []), ...(table.person?.theirs ?? [])];
  const fields = Object.entries(table.columns).map(([name, column]) => [
    name,
    name === "course_id" || people.includes(name) ? reset("") : usualField(name, column),
  ]);
  return z.object({ ...Object.fromEntries(fields), ...given }) as z.ZodObject<Fields<Group>>;
}

function usualField(name: string, column: Column): z.ZodType {
  if (name === "version") return reset(1);
  if (name === "updated_at") return reset(0);
  const field = requiredField(name, column);
  // A file from an earlier version lacks the columns that were added since.
  const { isNullable, default: stored, conversion } = column.spec;
  if (isNullable) return field.nullable().default(null);
  return stored === undefined ? field : field.default(conversion?.fromStored(stored) ?? stored);
}

function requiredField(name: string, { spec }: Column): z.ZodType {
  switch (spec.type) {
    case "text":
      // An import only checks that the package has brought a file if its column is named `sha256`.
      return name.endsWith("_sha256") ? z.never() : z.string().max(500);
    case "integer":
      return name.endsWith("_at") ? storedInstant : z.int().min(0).max(1e9);
    case "real":
      return z.number();
    case "flag":
      return z.boolean();
    case "json":
      return present(spec.schema, "a JSON column has a schema");
    case "blob":
      return z.never();
  }
}
