/** A Kysely for one read or command. It's cheap to make, because it has no driver: the store owns the connections. */
import {
  type CompiledQuery,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  Kysely,
  type QueryExecutor,
  type QueryResult,
} from "kysely";
import { AssertionError } from "#base/assert.ts";
import { withQueryShapes } from "./query-shapes.ts";
import { runConverted } from "./values/conversion.ts";

/** Always throws. It replaces the methods for connections and transactions, which only the store may use. */
export const byStore = async (): Promise<never> => {
  throw new AssertionError("transactions and connections belong to the store, not to what runs in it");
};

export const noDriver: Driver = {
  init: async () => undefined,
  acquireConnection: byStore,
  beginTransaction: byStore,
  commitTransaction: byStore,
  rollbackTransaction: byStore,
  releaseConnection: byStore,
  destroy: byStore,
};

/** Compiles queries like `like`, and gives them to `run`, which sees values as they are stored. */
export function handleOver(
  like: QueryExecutor,
  createIntrospector: Dialect["createIntrospector"],
  run: (query: CompiledQuery) => Promise<QueryResult<unknown>>,
): Kysely<unknown> {
  const connection: DatabaseConnection = {
    executeQuery: (query) => runConverted(query, run),
    streamQuery() {
      throw new AssertionError("queries can't be streamed: read page by page");
    },
  };
  const dialect: Dialect = {
    createDriver: () => noDriver,
    createAdapter: () => like.adapter,
    createQueryCompiler: () => like,
    createIntrospector,
  };
  const executor = like.withConnectionProvider({ provideConnection: (use) => use(connection) });
  return withQueryShapes(new Kysely({ config: { dialect }, dialect, driver: noDriver, executor }));
}
