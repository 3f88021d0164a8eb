/**
 * Gives events their positions. A command only adds its events to `store_pending_events`, without a lock (the
 * transactional outbox pattern). After the commit, a node moves all committed ones into the event log together. Only
 * these moves take turns, so positions appear in order.
 *
 * A command that saw the changes of another started after that commit, so its events have higher serial numbers and
 * are never moved first.
 */
import type pg from "pg";
import { eventTable } from "../event-log.ts";
import { queryEach, withClient } from "./connections.ts";
import { eventLogLock, lockSpace } from "./locks.ts";

const batchMax = 5_000;

/** `store_event_log_end` has a row only if the event log is sharded. */
export const eventTables = `
  create sequence if not exists store_event_positions as bigint minvalue 1 start 1 cache 1 no cycle;
  create table if not exists store_pending_events (
    serial bigint generated always as identity primary key,
    type text not null, data text not null, at bigint not null, position bigint
  ) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000, vacuum_truncate = off);
  create table if not exists store_event_log_end (position bigint primary key)`;

/** Takes a JSON list of `UnorderedEvent`. */
export const insertPendingEvents = `insert into store_pending_events (type, data, at)
  select * from json_to_recordset($1::json) as event(type text, data text, at bigint)`;

/**
 * SQL that takes the event log's lock. It's sent in one message with the rest of the move, so a node that freezes can't keep the
 * lock.
 */
export const takeTurn = `set transaction isolation level read committed; set local lock_timeout = 5000;
  select pg_advisory_xact_lock(${lockSpace}, ${eventLogLock})`;

const oldestPending = `select * from store_pending_events where position is null order by serial limit ${batchMax}`;

const move = `${takeTurn};
  with moved as (
    delete from store_pending_events
    where serial in (select serial from (${oldestPending}) oldest) and not exists (select from store_event_log_end)
    returning *)
  insert into ${eventTable} (position, type, data, at)
  select nextval('store_event_positions'), type, data, at from (select * from moved order by serial) ordered`;

/**
 * Shards commit one after the other, so a reader could see position 9 before 8. So events stay pending, with their
 * positions, until all of them can be found in the shards. Only then does the end that readers go by move.
 */
const copyToShards = `${takeTurn};
  with numbered as (
    update store_pending_events pending set position = fresh.position
    from (select serial, nextval('store_event_positions') as position from (${oldestPending}) oldest) fresh
    where pending.serial = fresh.serial returning pending.*)
  insert into ${eventTable} (position, type, data, at) select position, type, data, at from numbered`;

const selectCopied = `select min(position) as first, max(position) as last, count(position) as count from store_pending_events`;

export interface EventSequencer {
  /** Resolves when all events that were committed before this call are in the event log, or that has failed. */
  run(): Promise<void>;
  idle(): Promise<void>;
}

export interface EventSequencerOptions {
  readonly pool: pg.Pool;
  readonly isSharded: () => boolean;
  /** The event log may have grown. */
  readonly onEvents: () => void;
  /** The events stay pending. */
  readonly onError: (error: unknown) => void;
}

export function createEventSequencer({
  pool,
  isSharded,
  onEvents,
  onError,
}: EventSequencerOptions): EventSequencer {
  let running: Promise<void> = Promise.resolve();
  /** The run that hasn't begun yet. Everyone who comes in the meantime shares it. */
  let next: Promise<void> | null = null;

  async function moveAll(): Promise<void> {
    next = null;
    try {
      for (let count = batchMax; count >= batchMax;) {
        count = await withClient(pool, isSharded() ? moveToShards : moveBatch);
        if (count > 0) onEvents();
      }
    } catch (error) {
      // The connection may have been lost after the commit.
      onEvents();
      onError(error);
    }
  }

  return {
    run() {
      next ??= running.then(moveAll);
      running = next;
      return running;
    },
    idle: () => running,
  };
}

/** Returns the number of events. */
async function moveBatch(client: pg.PoolClient): Promise<number> {
  return (await queryEach(client, move)).at(-1)?.rowCount ?? 0;
}

async function moveToShards(client: pg.PoolClient): Promise<number> {
  await client.query(copyToShards);
  const [{ first, last, count }] = (await client.query(selectCopied)).rows;
  if (count === 0) return 0;
  const found = await client.query(`select count(*) from ${eventTable} where position between $1 and $2`, [
    first,
    last,
  ]);
  // A shard is still committing. The next run finishes this.
  if (found.rows[0].count < count) return 0;
  await client.query(`${takeTurn}; delete from store_pending_events where position <= ${last};
    update store_event_log_end set position = ${last} where position < ${last}`);
  return count;
}
