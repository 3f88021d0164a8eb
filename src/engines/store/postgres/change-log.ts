/**
 * Tells a read exactly what has changed since the last one. The bus can't, because its messages come late or never. So
 * each command saves its keys under its transaction id, and a read begins by fetching those of the transactions that it
 * sees and that the last snapshot didn't (as PgQ finds its batches).
 */
import type pg from "pg";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { ChangeHistory, isAffected, type SnapshotStamp } from "../change-history.ts";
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
const sampleEveryMs = 250;
/** How many snapshots of the primary are kept. They reach back as far as a replica is allowed to lag. */
const samplesMax = 24;

/** The values are in subqueries, where the planner can't see them. Otherwise it would make a new plan for every read. */
const selectNews = `select txid_current_snapshot()::text as snapshot, pg_postmaster_start_time()::text as server,
    current_setting('synchronous_commit') <> 'off' as is_durable, count(*) as count, count(keys) as known, max(trimmed_to) as trimmed_to, string_agg(keys, ',') as keys
  from (select * from store_changes where xid >= (select $1::bigint) and xid < txid_snapshot_xmax(txid_current_snapshot())
    union all select * from store_changes where xid = any((select $2::bigint[])::bigint[]) limit ${transactionsMax}) news`;

const trim = `with deleted as (delete from store_changes where xid < $1 returning xid),
  mark as (insert into store_changes select txid_current(), '[]', max(xid) from deleted having count(*) > 0)
  select txid_snapshot_xmin(txid_current_snapshot()) as xmin`;

interface News {
  /** `xmin:xmax:running,running`. */
  readonly snapshot: string;
  readonly server: string;
  /** 0 if a commit can be seen before the primary's position includes it. */
  readonly is_durable: number;
  readonly count: number;
  readonly known: number;
  readonly trimmed_to: number | null;
  readonly keys: string | null;
}

interface Lineage {
  readonly server: string;
  /** Some recent snapshots of this server, oldest first, each with a log position that includes everything it sees. */
  readonly samples: { readonly snapshot: Snapshot; readonly position: number; readonly at: number }[];
  /** Where each replica was when it was first asked. One that stays there may still follow an earlier primary. */
  readonly replicasAt: Map<string, number>;
}

type Run = (sql: string, values: unknown[]) => Promise<pg.QueryResult<News>>;

/** Gives a stamp to the snapshot that `run` uses, which must not have been taken yet. Undefined if in doubt. */
export type Stamping = (run: Run, position: Promise<number | null>) => Promise<SnapshotStamp | undefined>;

interface Snapshot {
  /** Only snapshots with the same lineage can be compared, because transaction ids may be used again after a failover. */
  readonly lineage: Lineage;
  readonly xmin: number;
  readonly xmax: number;
  readonly running: readonly string[];
  /** How many transactions have ended. It orders snapshots. */
  readonly version: number;
}

export class ChangeLog {
  readonly #clock: Clock;
  readonly #history = new ChangeHistory();
  /** The newest snapshot whose changes are all recorded in the history. */
  #latest: Snapshot | null = null;
  #sampleDueAt = 0;
  #trimsAt = 0;
  #trimsBelow = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** For the primary. */
  readonly stamp: Stamping = async (run, position) => {
    const since = this.#latest;
    const news = await newsSince(run, since);
    const latest = this.#latest;
    if (latest?.lineage !== since?.lineage) return undefined;
    const seen = parseSnapshot(news.snapshot);
    if (
      since === null ||
      latest === null ||
      seen.version < since.version ||
      news.server !== since.lineage.server ||
      !isComplete(news, since)
    ) {
      this.#latest = { ...seen, lineage: { server: news.server, samples: [], replicasAt: new Map() } };
      this.#history.record(seen.version, null);
    } else if (seen.version > latest.version) {
      this.#latest = { ...seen, lineage: latest.lineage };
      this.#history.record(seen.version, keysOf(news));
    }
    const current = this.#latest?.lineage;
    const stamp = this.#history.stamp(seen.version);
    if (current !== undefined && news.is_durable === 1)
      this.#sample({ ...seen, lineage: current }, await position);
    return stamp;
  };

  /**
   * For a replica that has replayed `position`. A standby doesn't say which transactions are running, so its snapshots have
   * no version. It gets that of a snapshot of the primary which it includes, but only for rows that it hasn't seen change since.
   */
  onReplica(name: string, position: number): Stamping | undefined {
    const lineage = this.#latest?.lineage;
    if (lineage === undefined) return undefined;
    if (!lineage.replicasAt.has(name)) lineage.replicasAt.set(name, position);
    const since = lineage.samples.findLast((sample) => sample.position <= position)?.snapshot;
    if (since === undefined || lineage.replicasAt.get(name) === position) return undefined;
    const stamp = this.#history.stamp(since.version);
    return async (run) => {
      const news = await newsSince(run, since);
      if (!isComplete(news, since)) return undefined;
      const later = new Set(keysOf(news));
      const isUnchanged: SnapshotStamp["history"]["isUnchanged"] = (dependencies, one, other) =>
        stamp.history.isUnchanged(dependencies, one, other) &&
        !isAffected(dependencies, (key) => later.has(key));
      return { ...stamp, history: { isUnchanged }, isOfReplica: true };
    };
  }

  /** Whether replicas need a newer snapshot of the primary. If so, it counts on the caller to take one. */
  takeTurnToSample(): boolean {
    const now = this.#clock.monotonic();
    if (now < this.#sampleDueAt) return false;
    this.#sampleDueAt = now + sampleEveryMs;
    return true;
  }

  #sample(snapshot: Snapshot, position: number | null): void {
    const { samples } = snapshot.lineage;
    const at = this.#clock.monotonic();
    if (position === null || at < (samples.at(-1)?.at ?? -Infinity) + sampleEveryMs / 2) return;
    if (samples.push({ snapshot, position, at }) > samplesMax) samples.shift();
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

async function newsSince(run: Run, since: Snapshot | null): Promise<News> {
  const { rows } = await run(selectNews, [since?.xmax ?? Number.MAX_SAFE_INTEGER, since?.running ?? []]);
  return present(rows[0], "an aggregate gives one row");
}

function keysOf({ keys }: News): number[] {
  return (JSON.parse(`[${keys ?? ""}]`) as number[][]).flat();
}

function parseSnapshot(text: string): Omit<Snapshot, "lineage"> {
  const [xmin, xmax, list] = text.split(":");
  const running = list ? list.split(",") : [];
  return { xmin: Number(xmin), xmax: Number(xmax), running, version: Number(xmax) - running.length };
}

function isComplete({ count, known, trimmed_to: trimmedTo }: News, since: Snapshot): boolean {
  return known === count && count < transactionsMax && (trimmedTo ?? 0) < since.xmin;
}
