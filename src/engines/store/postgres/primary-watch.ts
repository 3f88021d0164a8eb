/** Looks at the primary twice a second, for whatever no message tells this node. */
import type pg from "pg";
import type { Clock } from "#base/clock.ts";
import { withClient } from "./connections.ts";
import { notPrimary } from "./failures.ts";
import type { ServerSql } from "./server.ts";

export const pollMs = 500;
/** A larger difference between the clocks of a node and the database gets a warning. */
const clockSkewMsMax = 2_000;

/** The primary's state at one moment. Flags are 1 or 0. */
export interface PrimaryState {
  readonly position: number;
  readonly history: string;
  /** The number of migrations that have run. */
  readonly migrations: number;
  /** Whether any events have no position yet. Their node may have died. */
  readonly hasPendingEvents: number;
  readonly isEventLogSharded: number;
  /** Whether another node has changed rows that it couldn't announce, since the last look. */
  readonly hasUnannounced: boolean;
  /** How far this node's clock is ahead of the database's, at least. Negative if it's behind. */
  readonly clockAheadMs: number;
}

export class PrimaryWatch {
  readonly #pool: pg.Pool;
  readonly #clock: Clock;
  /** The last value that we know of the sequence `store_unannounced`. */
  #unannounced: number | null = null;
  #mustReport = false;

  constructor(pool: pg.Pool, clock: Clock) {
    this.#pool = pool;
    this.#clock = clock;
  }

  /** Tells the other nodes through the database that this one has changed rows, now or at the next call. */
  async reportUnannounced(hasAny: boolean): Promise<void> {
    this.#mustReport ||= hasAny;
    if (!this.#mustReport) return;
    const { rows } = await withClient(this.#pool, (client) =>
      client.query("select nextval('store_unannounced') as value"),
    );
    this.#mustReport = false;
    // Our own report is no news to us.
    if (rows[0].value === (this.#unannounced ?? 0) + 1) this.#unannounced = rows[0].value;
  }

  look(sql: ServerSql): Promise<PrimaryState> {
    return withClient(this.#pool, async (client) => {
      const askedAt = this.#clock.now();
      const { rows } = await client.query(`select ${sql.position} as position, ${sql.history} as history,
        (select count(*) from store_migrations) as migrations,
        exists (select from store_pending_events) as "hasPendingEvents",
        exists (select from store_event_log_end) as "isEventLogSharded",
        (select case when is_called then last_value else 0 end from store_unannounced) as unannounced,
        (extract(epoch from clock_timestamp()) * 1000)::bigint as now`);
      const { unannounced, now, ...state } = rows[0];
      if (state.position === null) throw notPrimary();
      const hasUnannounced = this.#unannounced !== null && unannounced !== this.#unannounced;
      this.#unannounced = unannounced;
      // The database read its clock between our question and its answer.
      const clockAheadMs = Math.max(0, askedAt - now) + Math.min(0, this.#clock.now() - now);
      return { ...state, hasUnannounced, clockAheadMs };
    });
  }
}

export function clockWarnings(clockAheadMs: number): string[] {
  if (Math.abs(clockAheadMs) <= clockSkewMsMax) return [];
  return [
    `This node's clock is ${clockAheadMs > 0 ? "ahead of" : "behind"} the database's by more than ${clockSkewMsMax / 1_000} seconds. ` +
      "Deadlines and time limits follow the node's clock. Turn on time synchronization (NTP) on all machines.",
  ];
}
