/**
 * Tells a read exactly what has changed since the last one. The bus can't, because its messages come late or never. So
 * each command saves its keys under its transaction id, and a read begins by fetching those of the transactions that it
 * sees and that the last snapshot didn't (as PgQ finds its batches).
 */
import type pg from "pg";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { ChangeHistory, type SnapshotStamp } from "../change-history.ts";
import { withClient } from "./connections.ts";

/** `keys` is null if anything may have changed. `trimmed_to` is the last transaction whose row this one has deleted. */
export const changeLogTable = `
  create table if not exists store_changes (xid bigint primary key, keys text, trimmed_to bigint)
    with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000, vacuum_truncate = off)`;

/** Takes a JSON list of `keyNumber`s, or null. A database that was restored from a dump can have the id already. */
export const insertChanges = `insert into store_changes (xid, keys) values (txid_current(), $1)
  on conflict (xid) do update set keys = null`;

/** A process that is further behind starts again with an empty cache. */
const transactionsMax = 10_000;

const selectNews = `select txid_current_snapshot()::text as snapshot, pg_postmaster_start_time()::text as server,
    count(*) as count, count(keys) as known, max(trimmed_to) as trimmed_to, string_agg(keys, ',') as keys
  from (select * from store_changes where xid >= $1 and xid < txid_snapshot_xmax(txid_current_snapshot())
    union all select * from store_changes where xid = any($2) limit ${transactionsMax}) news`;

const trim = `with deleted as (delete from store_changes where xid < $1 returning xid),
  mark as (insert into store_changes select txid_current(), '[]', max(xid) from deleted having count(*) > 0)
  select txid_snapshot_xmin(txid_current_snapshot()) as xmin`;

interface News {
  /** `xmin:xmax:running,running`. */
  readonly snapshot: string;
  readonly server: string;
  readonly count: number;
  readonly known: number;
  readonly trimmed_to: number | null;
  readonly keys: string | null;
}

interface Snapshot {
  /** The same for snapshots that can be compared. After a failover, transaction ids may be used again. */
  readonly lineage: { readonly server: string };
  readonly xmin: number;
  readonly xmax: number;
  readonly running: readonly string[];
  /** How many transactions have ended. It orders snapshots. */
  readonly version: number;
}

export class ChangeLog {
  readonly #clock: Clock;
  readonly #history = new ChangeHistory();
  /** The history has every change that this snapshot sees. */
  #latest: Snapshot | null = null;
  #trimsAt = 0;
  #trimsBelow = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The stamp of the snapshot that `run` uses, which must not have been taken yet. Undefined if in doubt. */
  async stamp(
    run: (sql: string, values: unknown[]) => Promise<pg.QueryResult<News>>,
  ): Promise<SnapshotStamp | undefined> {
    const since = this.#latest;
    const { rows } = await run(selectNews, [since?.xmax ?? Number.MAX_SAFE_INTEGER, since?.running ?? []]);
    const news = present(rows[0], "an aggregate gives one row");
    const latest = this.#latest;
    if (latest?.lineage !== since?.lineage) return undefined;
    const seen = parseSnapshot(news.snapshot);
    if (since === null || latest === null || seen.version < since.version || !isComplete(news, since)) {
      this.#latest = { ...seen, lineage: { server: news.server } };
      this.#history.record(seen.version, null);
    } else if (seen.version > latest.version) {
      this.#latest = { ...seen, lineage: latest.lineage };
      this.#history.record(seen.version, (JSON.parse(`[${news.keys ?? ""}]`) as number[][]).flat());
    }
    return this.#history.stamp(seen.version);
  }

  /** Call this when a connection was lost, because the server may have crashed. */
  forget(): void {
    this.#latest = null;
  }

  /** Deletes rows that are older than a minute, at most once a minute. */
  async trim(pool: pg.Pool): Promise<void> {
    if (this.#clock.monotonic() < this.#trimsAt) return;
    this.#trimsAt = this.#clock.monotonic() + minuteMs;
    const { rows } = await withClient(pool, (client) => client.query(trim, [this.#trimsBelow]));
    this.#trimsBelow = rows[0].xmin;
  }
}

function parseSnapshot(text: string): Omit<Snapshot, "lineage"> {
  const [xmin, xmax, list] = text.split(":");
  const running = list ? list.split(",") : [];
  return { xmin: Number(xmin), xmax: Number(xmax), running, version: Number(xmax) - running.length };
}

function isComplete({ server, count, known, trimmed_to: trimmedTo }: News, since: Snapshot): boolean {
  return (
    server === since.lineage.server &&
    known === count &&
    count < transactionsMax &&
    (trimmedTo ?? 0) < since.xmin
  );
}
