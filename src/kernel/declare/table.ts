/** The one declaration of a table. Its row type and its migrations follow from it. See docs/design/tables.md. */
import { declareConversions } from "#engines/store/values/conversion.ts";
import type { Columns, RowOf } from "./column.ts";
import type { PersonRows } from "./person-life.ts";

/** The columns of an index, in order. `where` and `expression` are SQL that both databases understand. */
export type Index<Name extends string = string> =
  | readonly Name[]
  | { readonly columns: readonly Name[]; readonly where: string }
  | { readonly expression: string };

/** What a table says about its columns, whose names are `Name`. */
interface TableSpec<Name extends string> {
  /**
   * By default, a teaching assistant's command can't remove a student's row or change its personal columns, and can't add, change or
   * remove a row that names started work. This lists the exceptions. See `slices/activities/guards/protected-rows.ts`.
   */
  readonly assistantsMay?:
    | "do anything"
    | "only remove their own"
    | "add rows"
    | {
        readonly change?: "all" | readonly Name[];
        /** Columns with limits that teaching assistants can raise, but not lower. Null in such a column means no limit. */
        readonly raise?: readonly Name[];
      };
  /** The primary key, in order. */
  readonly key: readonly Name[];
  /**
   * Rows are deleted with their course, which `course_id` names. A table without that column, or without an index on it,
   * names the table of the same slice that its rows are part of, and the column with that table's key.
   */
  readonly parent?: { readonly table: string; readonly column: Name };
  /** For rows that stay when their course is deleted. */
  readonly outlivesCourse?: true;
  /** By name, which starts with the table's. */
  readonly indexes?: Readonly<Record<string, Index<Name>>>;
  /** Indexes that allow no duplicates. */
  readonly unique?: Readonly<Record<string, Index<Name>>>;
  /** The columns with personal data, so that exports and erasures are complete. */
  readonly personal: readonly Name[];
  /** Which rows belong to a person, and who reads them. Lyceum doesn't start if personal rows lack it. */
  readonly person?: PersonRows<Name>;
  /** Text columns that are stored encrypted. See `encryptedTexts` in `kernel/encryption/`. */
  readonly encrypted?: readonly Name[];
  /**
   * Only for tables that grow with activity: the column that decides a row's shard on Citus. docs/design/tables.md has the
   * rules for their keys and queries.
   */
  readonly distributedBy?: Name;
  /** For rows that grow soon after they are added. See `leavesRoomIn` of `Migration`. */
  readonly leavesRoom?: true;
}

export interface Table<Group extends Columns = Columns> extends TableSpec<string> {
  readonly columns: Group;
}

/** Tables by name. */
export type DeclaredTables = Readonly<Record<string, Table>>;

declare const isKnownToStore: unique symbol;
/**
 * A brand that only `declareTables` gives. Without that call, flags and JSON wouldn't be converted, and rows wouldn't match their
 * types.
 */
type KnownToStore = { readonly [isKnownToStore]: true };

/** Names tables, and tells the store which of their columns are flags and JSON. */
export function declareTables<Declared extends DeclaredTables>(tables: Declared) {
  for (const [name, { columns }] of Object.entries(tables))
    declareConversions(
      name,
      Object.entries(columns).map(([column, { spec }]) => [column, spec.conversion]),
    );
  return tables as { [Name in keyof Declared]: Declared[Name] & KnownToStore };
}

/** The row types of these tables, as Kysely needs them. */
export type RowsOf<Declared extends Readonly<Record<string, Table & KnownToStore>>> = {
  [Name in keyof Declared]: RowOf<Declared[Name]["columns"]>;
};

/** The tables whose rows have these columns. */
export type TablesWith<Tables, Columns> = {
  [Table in keyof Tables]: Tables[Table] extends Columns ? Table : never;
}[keyof Tables] &
  string;

/** Declares a table. After a change, run `npm run migration -- SLICE NAME`. */
export function table<Group extends Columns>(
  spec: { readonly columns: Group } & TableSpec<NoInfer<keyof Group & string>>,
): Table<Group> {
  return spec;
}
