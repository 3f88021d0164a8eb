import type { SelectQueryBuilder } from "kysely";
import type { Database } from "#engines/store/port.ts";
import { isPostgres } from "../schema/has-migration.ts";

/**
 * Makes a query for a lease take the row's write lock. A takeover then waits for this transaction, or makes it run again.
 *
 * Reading alone isn't enough on PostgreSQL: a stalled holder could commit after its successor has loaded the data. An
 * UPDATE would be safe too, but everyone who waits for the row would fail, so a busy holder could never be canceled.
 * SQLite has only one writer.
 */
export function fenced<Tables, Table extends keyof Tables, Row>(
  database: Database,
  query: SelectQueryBuilder<Tables, Table, Row>,
): SelectQueryBuilder<Tables, Table, Row> {
  return isPostgres(database) ? query.forUpdate() : query;
}
