/**
 * Finds what a read depends on by looking at the statements that it runs, and keeps their rows for as long as no commit
 * touches them. Rows are kept by SQL and values, so what a whole class asks is loaded once. They hold no decision: who
 * may see them, and what the time means for them, is for the read's own code.
 */
import type { CompiledQuery, Kysely } from "kysely";
import { LRUCache } from "lru-cache";
import { minuteMs } from "#base/time-units.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import { anyTable } from "#engines/store/changes.ts";
import { eventTable } from "#engines/store/event-log.ts";
import { handleOver } from "#engines/store/handle.ts";
import {
  appliedMigrations,
  type Database,
  sharedLoad,
  snapshotStamp,
  tablesOf,
} from "#engines/store/port.ts";
import { type Analysis, analyze, dependenciesOf } from "./dependencies.ts";
import { type IdColumns, readIdColumns } from "./id-columns.ts";
import { KeptValues } from "./kept-values.ts";
import { onSameSnapshot } from "./same-snapshot.ts";
import { SharedLoads } from "./shared-loads.ts";

const rowsMemoryShare = 1 / 16;
/** The length of all SQL whose analysis is kept. */
const sqlLengthMax = 2 << 20;
/** The store writes these outside of commands, so its history doesn't have their changes. */
const storeTable = new RegExp(`^(_|store_|sqlite_|${eventTable}$)`);

type Row = Readonly<Record<string, unknown>>;

interface Statement extends Analysis {
  /** A short id for the statement's SQL. */
  readonly number: number;
  readonly canBeKept: boolean;
}

/** Whether the store's history has every change of these rows. */
export function isInHistory({ table }: Pick<Dependency, "table">): boolean {
  return table !== anyTable && !storeTable.test(table);
}

/** Traces the reads of one store. Rows are only kept and used on snapshots with a stamp. */
export class Tracer {
  readonly rows = new KeptValues<readonly Row[]>(rowsMemoryShare);
  readonly loads = new SharedLoads();
  readonly #statements = new LRUCache<string, Statement>({
    maxSize: sqlLengthMax,
    sizeCalculation: (_, sql) => sql.length,
  });
  #schema: { readonly migrations: number | undefined; readonly idColumns: IdColumns } | null = null;
  #lastNumber = 0;

  /** Runs `work` and adds its dependencies to `found`, even if it refuses. `now` is the time that the read goes by. */
  async trace<T>(
    snapshot: Database,
    found: Dependency[],
    work: (traced: Database) => Promise<T>,
    now = 0,
  ): Promise<T> {
    const migrations = snapshot[appliedMigrations]?.size;
    if (this.#schema === null || this.#schema.migrations !== migrations) {
      this.#schema = { migrations, idColumns: await readIdColumns(snapshot) };
      this.#statements.clear();
    }
    return work(this.#traced(snapshot, this.#schema.idColumns, found, now));
  }

  #traced(snapshot: Database, idColumns: IdColumns, found: Dependency[], now: number): Database {
    const traced = onSameSnapshot(snapshot, this.#handle(snapshot, idColumns, found, now));
    const stamp = snapshot[snapshotStamp];
    if (stamp === undefined) return traced;
    const share: Database[typeof sharedLoad] = async (key, load) => {
      const own: Dependency[] = [];
      try {
        const shared = await this.loads.get(key, stamp, async () => {
          const value = await load(this.#traced(snapshot, idColumns, own, now));
          return { value, dependencies: own, canBeKept: own.every(isInHistory) };
        });
        found.push(...shared.dependencies);
        return shared.value;
      } catch (error) {
        found.push(...own);
        throw error;
      }
    };
    return Object.assign(traced, { [sharedLoad]: share });
  }

  #handle(snapshot: Database, idColumns: IdColumns, found: Dependency[], now: number): Kysely<unknown> {
    const db = tablesOf(snapshot);
    const stamp = snapshot[snapshotStamp];
    let forJoins: Database | undefined;
    const run = async (query: CompiledQuery) => {
      const statement = this.#statements.get(query.sql) ?? this.#analyze(db, query, idColumns);
      const isKept =
        stamp !== undefined &&
        statement.canBeKept &&
        query.parameters.every((value) => mayComeAgain(value, now));
      const key = isKept ? statement.number + JSON.stringify(query.parameters) : "";
      const kept = isKept ? this.rows.get(key, stamp) : undefined;
      if (kept !== undefined) {
        found.push(...kept.dependencies);
        return { rows: copyOf(kept.value) };
      }
      const { rows } = await db.getExecutor().executeQuery<Row>(query);
      forJoins ??= this.#handle(snapshot, idColumns, [], now);
      const dependencies = await dependenciesOf(forJoins, statement, query.parameters);
      found.push(...dependencies);
      const isStored = isKept && this.rows.set(key, { value: rows, dependencies, stamp }, bytesOf(rows));
      return { rows: isStored ? copyOf(rows) : rows };
    };
    return handleOver(db.getExecutor(), () => db.introspection, run);
  }

  #analyze(db: Kysely<unknown>, query: CompiledQuery, idColumns: IdColumns): Statement {
    const analysis = analyze(query, db.getExecutor(), idColumns);
    const sources = analysis.sources ?? [];
    const canBeKept =
      sources.length > 0 && sources.every((each) => idColumns.has(each.table) && isInHistory(each));
    const statement = { ...analysis, number: ++this.#lastNumber, canBeKept };
    this.#statements.set(query.sql, statement);
    return statement;
  }
}

/**
 * Whether a later read may use this parameter value again. Times such as "now" and "a day ago" never repeat, so their rows would
 * only fill the cache.
 */
function mayComeAgain(value: unknown, now: number): boolean {
  if (typeof value === "number") return value < now / 2 || (now - value) % minuteMs !== 0;
  return typeof value === "string" || value === null;
}

/** Each read gets its own rows, and may change them. */
function copyOf(rows: readonly Row[]): Row[] {
  return rows.map((row) => ({ ...row }));
}

/** An estimate. Infinite for rows with bytes or other objects, which a copy would share. */
function bytesOf(rows: readonly Row[]): number {
  let bytes = 0;
  for (const row of rows) {
    bytes += 48;
    for (const column in row) {
      const value = row[column];
      if (typeof value === "object" && value !== null) return Infinity;
      bytes += typeof value === "string" ? 32 + value.length : 16;
    }
  }
  return bytes;
}
