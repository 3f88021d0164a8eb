/**
 * Our Kysely dialect for `node:sqlite`. Each command or read gets a lease: a Kysely `Transaction` on a connection that
 * someone else began and will end. The driver is synchronous, so awaiting a query only costs microtasks. A lease that
 * was given back refuses to work.
 */
import {
  type CompiledQuery,
  type ConnectionProvider,
  type DatabaseConnection,
  DefaultQueryExecutor,
  type Dialect,
  type LimitNode,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
  Transaction,
} from "kysely";
import { assert } from "#base/assert.ts";
import { noDriver } from "../handle.ts";
import { runCompiled } from "../port.ts";
import { withQueryShapes } from "../query-shapes.ts";
import { queryChannel } from "../query-tree.ts";
import { runConverted } from "../values/conversion.ts";
import type { Connection, StatementResult } from "./connection.ts";

/**
 * SQLite plans for the value of a bare `limit ?`, so it compiles such a statement again each time that it runs. With a
 * plus sign, the limit is an expression, and the plan is kept (sqlite.org/c3ref/prepare.html, point 3).
 */
class Compiler extends SqliteQueryCompiler {
  protected override visitLimit({ limit }: LimitNode): void {
    this.append("limit +");
    this.visitNode(limit);
  }
}

const adapter = new SqliteAdapter();
const compiler = new Compiler();

/** A connection, lent to Kysely for one command or one read. */
export class Lease implements ConnectionProvider, DatabaseConnection {
  readonly database: Transaction<unknown>;
  readonly #connection: Connection;
  #open = true;
  /** The last failed statement that its savepoint did not undo. A command must not continue after it. */
  failure: unknown = null;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.database = new Transaction({
      config: { dialect },
      dialect,
      driver: noDriver,
      executor: new DefaultQueryExecutor(compiler, adapter, this),
    });
    withQueryShapes(this.database);
    Object.defineProperty(this.database, runCompiled, {
      value: (query: CompiledQuery) => runConverted(query, (stored) => this.#run(stored)),
    });
  }

  get isOpen(): boolean {
    return this.#open;
  }

  /** Ends the lease: every later query fails. */
  giveBack(): void {
    this.#open = false;
  }

  provideConnection<T>(consumer: (connection: DatabaseConnection) => Promise<T>): Promise<T> {
    return consumer(this);
  }

  executeQuery<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    return runConverted(query, (stored) => {
      queryChannel.publish(stored);
      const { rows, changes } = this.#run(stored);
      return changes === null ? { rows } : { rows, numAffectedRows: BigInt(changes) };
    });
  }

  #run({ sql, parameters }: CompiledQuery): StatementResult {
    assert(this.#open, "a query ran after the end of its command or read");
    try {
      return this.#connection.run(sql, parameters);
    } catch (error) {
      this.failure = error;
      throw error;
    }
  }

  /** All rows together. An open iterator would keep its snapshot, and the write-ahead log could not shrink. */
  async *streamQuery<R>(query: CompiledQuery): AsyncIterableIterator<QueryResult<R>> {
    yield await this.executeQuery<R>(query);
  }
}

/** What Kysely needs from a dialect. Connections only come from leases. */
export const dialect: Dialect = {
  createDriver: () => noDriver,
  createQueryCompiler: () => compiler,
  createAdapter: () => adapter,
  createIntrospector: (database) => new SqliteIntrospector(database),
};
