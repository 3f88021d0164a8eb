/** The columns of a `table`: `text`, `real.orNull`, `text.as<Role>()`, `integer.withDefault(0)`. */

/** The types that both databases have. */
export type StoredType = "text" | "integer" | "real" | "blob";

interface ColumnSpec {
  readonly type: StoredType;
  readonly isNullable?: true;
  readonly default?: unknown;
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
    return new Column({ ...this.spec, default: value });
  }
}

export const text = new Column<string>({ type: "text" });
/** A whole number of up to 53 bits. */
export const integer = new Column<number>({ type: "integer" });
export const real = new Column<number>({ type: "real" });
export const blob = new Column<Uint8Array>({ type: "blob" });

/** Columns by name. Tables share a group of them by spreading it. */
export type Columns = Readonly<Record<string, Column>>;

/** A row with these columns. */
export type RowOf<Group extends Columns> = { -readonly [Name in keyof Group]: Group[Name]["value"] };

/** For a row that several people edit, so that no one overwrites a change that they haven't seen. */
export const versioned = { version: integer, updated_by: text, updated_at: integer };
