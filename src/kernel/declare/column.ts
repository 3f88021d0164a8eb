/** The columns of a `table`: `text`, `flag`, `json(Schema)`, `real.orNull`, `text.as<Role>()`, `integer.withDefault(0)`. */
import { z } from "zod";
import { type Conversion, toStored } from "#engines/store/values/conversion.ts";

/** Each type of column, and the type that both databases store it as. */
export const storedTypes = {
  text: "text",
  integer: "integer",
  real: "real",
  blob: "blob",
  flag: "integer",
  json: "text",
} as const;
export type ColumnType = keyof typeof storedTypes;

interface ColumnSpec {
  readonly type: ColumnType;
  readonly isNullable?: true;
  /** As it's stored. */
  readonly default?: unknown;
  readonly conversion?: Conversion;
  /** The schema of a JSON column's values. */
  readonly schema?: z.ZodType;
}

/** A column whose values have the type `Value` in queries. It's required unless it says `orNull`. */
export class Column<out Value = unknown> {
  /** Only for the compiler. */
  declare readonly value: Value;
  readonly spec: ColumnSpec;

  constructor(spec: ColumnSpec) {
    this.spec = spec;
  }

  /** Allows null, which is also what an insert without this column stores. */
  get orNull(): Column<Value | null> {
    return new Column({ ...this.spec, isNullable: true });
  }

  /** Narrows the type for the compiler. The database doesn't check it. */
  as<Narrow extends Value>(): Column<Narrow> {
    return new Column(this.spec);
  }

  /** The value in rows from before the column was added, and in rows that older nodes insert. */
  withDefault(value: Value): Column<Value> {
    return new Column({ ...this.spec, default: toStored(value) });
  }
}

export const text = new Column<string>({ type: "text" });
/** A whole number of up to 53 bits. */
export const integer = new Column<number>({ type: "integer" });
export const real = new Column<number>({ type: "real" });
export const blob = new Column<Uint8Array>({ type: "blob" });

/** A boolean, stored as 0 or 1. */
export const flag = new Column<boolean>({
  type: "flag",
  conversion: {
    fromStored: (stored) => stored === 1,
    problemWith: (value) => (typeof value === "boolean" ? null : "not a boolean"),
  },
});

/** Leaves out lengths, ranges, formats and refinements. */
export const typesOnly: z.core.ParseContextInternal<z.core.$ZodIssue> = { skipChecks: true };

/**
 * An object or list, stored as text. Its types are checked when it's written, and it's stored and read exactly as given.
 * Limits are for inputs: a row must still be read, copied and merged after one was tightened. Unknown keys stay, because
 * a newer node may have written them.
 */
export function json<Value extends object>(schema: z.ZodType<Value>): Column<Value> {
  const issueOf = (value: unknown) => schema.safeParse(value, typesOnly).error?.issues.find(isWrongType);
  return new Column({
    type: "json",
    schema,
    conversion: {
      fromStored: (stored) => JSON.parse(stored as string),
      problemWith(value) {
        // What counts is what a read will get: undefined fields are left out, and NaN becomes null.
        const issue = issueOf(value) && issueOf(JSON.parse(JSON.stringify(value)));
        return issue === undefined ? null : `${issue.code} at [${issue.path.join(", ")}]`;
      },
    },
  });
}

function isWrongType(issue: z.core.$ZodIssue): boolean {
  if (issue.code === "invalid_union") return issue.errors.every((option) => option.some(isWrongType));
  return issue.code !== "unrecognized_keys";
}

export const textList = json(z.array(z.string()));

/** Columns by name. Tables share a group of them by spreading it. */
export type Columns = Readonly<Record<string, Column>>;

/** A row with these columns. */
export type RowOf<Group extends Columns> = { -readonly [Name in keyof Group]: Group[Name]["value"] };

/** For a row that several people edit, so that no one overwrites a change that they haven't seen. */
export const versioned = { version: integer, updated_by: text, updated_at: integer };
