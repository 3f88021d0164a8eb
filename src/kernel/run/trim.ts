/**
 * Deletes old idempotency records, audit rows, events and finished jobs, so that nothing grows forever. One chunk per command.
 * Events stay until all subscribers that run once in the cluster have processed them, and stopped jobs while work
 * waits for them.
 */

import { dayMs, minuteMs } from "#base/time-units.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { dropOldKeys } from "../access/keyring.ts";
import { type AuditTables, auditRetentionMs } from "../audit/audit.ts";
import { firstIdAt } from "../audit/audit-search.ts";
import { type IdempotencyRecordsTable, idempotencyRetentionMs } from "../audit/idempotency-records.ts";
import type { Job } from "../declare/job.ts";
import type { Subscriber } from "../declare/subscriber.ts";
import { eventRetentionMs } from "../events/event-log.ts";
import { setSubscriberPosition, subscriberPosition, trimmedMark } from "../events/event-log-ends.ts";
import type { EventLogTables } from "../events/event-log-tables.ts";
import type { Schedule } from "../jobs/schedules.ts";
import { trimRooms } from "../rooms/leases.ts";

/** How long finished and canceled jobs are kept. */
export const endedJobRetentionMs = 30 * dayMs;
/** How long parked jobs are kept. */
export const parkedJobRetentionMs = 365 * dayMs;
/** The number of rows that a command deletes. */
export const trimChunkMax = 512;
/** How long to wait when there is nothing left to delete. */
const trimEveryMs = 10 * minuteMs;

type Tables = EventLogTables & AuditTables & { idempotency_records: IdempotencyRecordsTable };

/** Deletes up to a chunk of old rows. Returns how many. */
type Trim = (database: Database, now: number) => Promise<number>;

/** The schedule that trims. Subscribers that run once in the cluster hold back the event log. */
export function trimSchedule(
  store: Store,
  subscribers: readonly Subscriber[],
  jobs: readonly Job[],
): Schedule {
  const once = subscribers
    .filter((subscriber) => subscriber.where === "once")
    .map((subscriber) => subscriber.name);
  const trims: readonly Trim[] = [
    trimIdempotencyRecords,
    trimAudit,
    (database, now) => trimEventLog(database, now, once),
    dropOldKeys,
    (database, now) => trimRooms(database, now, trimChunkMax),
    (database, now) => trimJobs(database, jobs, "done", now - endedJobRetentionMs),
    (database, now) => trimJobs(database, jobs, "cancelled", now - endedJobRetentionMs),
    (database, now) => trimJobs(database, jobs, "parked", now - parkedJobRetentionMs),
  ];
  return {
    name: "trim",
    everyMs: trimEveryMs,
    async run(now) {
      let more = false;
      for (const trim of trims) {
        const { value: deleted } = await store.write(({ database }) => trim(database, now));
        more ||= deleted === trimChunkMax;
      }
      return more;
    },
  };
}

const tables = (database: Database) => tablesOf<Tables>(database);

async function trimIdempotencyRecords(database: Database, now: number): Promise<number> {
  const result = await tables(database)
    .deleteFrom("idempotency_records")
    .where(({ eb, refTuple, selectFrom }) =>
      eb(
        refTuple("actor", "operation", "key"),
        "in",
        selectFrom("idempotency_records as old")
          .select(["old.actor", "old.operation", "old.key"])
          .where("old.at", "<", now - idempotencyRetentionMs)
          .orderBy("old.at")
          .limit(trimChunkMax)
          .$asTuple("actor", "operation", "key"),
      ),
    )
    .executeTakeFirst();
  return Number(result.numDeletedRows);
}

/** The ids start with their time, so indexes find old ones. Their subjects are deleted first. */
async function trimAudit(database: Database, now: number): Promise<number> {
  const before = firstIdAt(now - auditRetentionMs);
  const subjects = await tables(database)
    .deleteFrom("audit_subjects")
    .where(({ eb, refTuple, selectFrom }) =>
      eb(
        refTuple("subject_id", "entry_id"),
        "in",
        selectFrom("audit_subjects as old")
          .select(["old.subject_id", "old.entry_id"])
          .where("old.entry_id", "<", before)
          .orderBy("old.entry_id")
          .limit(trimChunkMax)
          .$asTuple("subject_id", "entry_id"),
      ),
    )
    .executeTakeFirst();
  if (Number(subjects.numDeletedRows) > 0) return trimChunkMax;
  const result = await tables(database)
    .deleteFrom("audit_entries")
    .where("id", "in", (eb) =>
      eb
        .selectFrom("audit_entries as old")
        .select("old.id")
        .where("old.id", "<", before)
        .orderBy("old.id")
        .limit(trimChunkMax),
    )
    .executeTakeFirst();
  return Number(result.numDeletedRows);
}

async function trimEventLog(database: Database, now: number, once: readonly string[]): Promise<number> {
  const oldest = await tables(database)
    .selectFrom("event_log")
    .select(["position", "at"])
    .orderBy("position")
    .limit(trimChunkMax)
    .execute();
  const taken: number[] = [];
  for (const name of once) taken.push((await subscriberPosition(database, name)) ?? 0);
  const takenByAll = Math.min(...taken, Number.MAX_SAFE_INTEGER);
  // Positions are in the order of commits, but times can jump back. So this stops at the first event to keep.
  const stays = oldest.findIndex(({ position, at }) => position > takenByAll || at >= now - eventRetentionMs);
  const goes = stays === -1 ? oldest : oldest.slice(0, stays);
  const last = goes.at(-1);
  if (last === undefined) return 0;
  await tables(database).deleteFrom("event_log").where("position", "<=", last.position).execute();
  await setSubscriberPosition(database, trimmedMark, last.position);
  return goes.length;
}

async function trimJobs(
  database: Database,
  jobs: readonly Job[],
  state: "done" | "cancelled" | "parked",
  before: number,
): Promise<number> {
  const old = tables(database)
    .selectFrom("jobs")
    .where("state", "=", state)
    .where("finished_at", "<", before);
  const awaited: string[] = [];
  for (const { name, isAwaited } of jobs) {
    if (isAwaited === undefined || state === "done") continue;
    for (const { id, input } of await old.select(["id", "input"]).where("name", "=", name).execute())
      if (await isAwaited(tables(database) as never, input as never, id)) awaited.push(id);
  }
  const unneeded = awaited.length === 0 ? old : old.where("id", "not in", awaited);
  const result = await tables(database)
    .deleteFrom("jobs")
    .where("id", "in", unneeded.select("id").limit(trimChunkMax))
    .executeTakeFirst();
  return Number(result.numDeletedRows);
}
