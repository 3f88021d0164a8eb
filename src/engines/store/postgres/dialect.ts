/**
 * One PostgreSQL connection with Kysely. Columns have the same types as in SQLite (wide integers, text that sorts by
 * its bytes), and values come back as the same JavaScript values.
 */
import {
  type ColumnDefinitionNode,
  type CompiledQuery,
  type DataTypeNode,
  DefaultQueryExecutor,
  type Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
} from "kysely";
import pg from "pg";
import { assert } from "#base/assert.ts";
import { byStore, handleOver } from "../handle.ts";
import { appliedMigrations } from "../port.ts";
import { queryChannel } from "../query-tree.ts";

/** Sends a query to the database. */
export type RunQuery = (query: CompiledQuery) => Promise<pg.QueryResult>;

export function runOn(client: pg.ClientBase): RunQuery {
  return ({ sql, parameters }) => client.query(sql, [...parameters]);
}

export interface ClientDatabase {
  readonly kysely: Kysely<unknown>;
  /** Refuses all later queries, because a command or read must not use the connection after its end. */
  end(): void;
}

/** A Kysely without transactions: the store begins and ends them. */
export function clientDatabase(run: RunQuery, migrations?: ReadonlySet<string>): ClientDatabase {
  let ended = false;
  const executor = new DefaultQueryExecutor(new SharedTypesCompiler(), new PostgresAdapter(), {
    provideConnection: byStore,
  });
  const kysely = handleOver(
    executor,
    (database) => new PostgresIntrospector(database),
    async (query) => {
      assert(!ended, "a query ran after the end of its transaction: is an await missing?");
      queryChannel.publish(query);
      const { rows, command, rowCount } = await run(query);
      return changesRows.has(command) ? { rows, numAffectedRows: BigInt(rowCount ?? 0) } : { rows };
    },
  );
  return {
    kysely: Object.assign(kysely, { [appliedMigrations]: migrations }),
    end() {
      ended = true;
    },
  };
}

/** The commands that change rows, as PostgreSQL names them in its results. */
export const changesRows: ReadonlySet<string> = new Set(["INSERT", "UPDATE", "DELETE", "MERGE"]);

/** Gives the column types of migrations the same meaning as in SQLite. */
export class SharedTypesCompiler extends PostgresQueryCompiler {
  override visitColumnDefinition(node: ColumnDefinitionNode): void {
    // An automatic integer key would come from a different sequence in each engine.
    assert(!node.autoIncrement, "no automatic numbers: ids are UUIDs, and positions come from the store");
    super.visitColumnDefinition(node);
  }

  override visitDataType(node: DataTypeNode): void {
    this.append(this.#typeName(node.dataType));
  }

  #typeName(dataType: string): string {
    switch (dataType) {
      case "integer":
        return "bigint";
      case "blob":
        return "bytea";
      case "real":
        return "double precision";
      case "text":
        // Sorts by bytes, like SQLite, whatever the database's collation is. A cast accepts no collation.
        return this.parentNode?.kind === "ColumnDefinitionNode" ? 'text collate "C"' : "text";
      default:
        return dataType;
    }
  }
}

/** Whole numbers become JavaScript numbers. One beyond 53 bits is an error, never a rounded value. */
function wholeNumber(text: string): number {
  const value = Number(text);
  assert(Number.isSafeInteger(value), `the integer ${text} from the database does not fit 53 bits`);
  return value;
}

/** The result of `sum` and `avg` over integers. */
function decimalNumber(text: string): number {
  return /^-?\d+$/.test(text) ? wholeNumber(text) : Number(text);
}

const { INT8, NUMERIC, BOOL } = pg.types.builtins;

/** How `pg` reads values. Comparisons return 1 or 0, as in SQLite. */
export const valueTypes: pg.CustomTypesConfig = {
  getTypeParser(typeId, format) {
    if (format !== "binary") {
      if (typeId === INT8) return wholeNumber;
      if (typeId === NUMERIC) return decimalNumber;
      if (typeId === BOOL) return (text: string) => (text === "t" ? 1 : 0);
    }
    return pg.types.getTypeParser(typeId, format);
  },
};
