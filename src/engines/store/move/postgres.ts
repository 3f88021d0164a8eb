/**
 * A move away from PostgreSQL. Any number of nodes may be writing, so the database itself records the changes, with
 * triggers that only exist during the move. Every change passes through one table, so closing that table closes all.
 */
import type pg from "pg";
import { openPool, queryEach, withClient } from "../postgres/connections.ts";
import { clientDatabase, runOn } from "../postgres/dialect.ts";
import { hasCode, movingCode, toStoreError } from "../postgres/failures.ts";
import {
  type ChangedRow,
  type Departure,
  MoveRefused,
  movingMessage,
  recordingIdleMsMax,
  recordingLost,
} from "./departure.ts";
import { forgetDeparture, moveTable, saveMove } from "./move-table.ts";
import { tablesIn } from "./tables.ts";

const now = "extract(epoch from clock_timestamp())::bigint";
const idleSecondsMax = recordingIdleMsMax / 1_000;
/** A deadline that never comes (the end of the year 9999). A closed database must keep recording, or it would accept changes again. */
const never = 253_402_300_799;
/** Commands queue up behind a statement that waits for a lock, so it stops soon and tries again. */
const lockMsMax = 1_000;
const lockAttemptsMax = 30;

/** A sequence holds the deadline, because all transactions see its latest value. */
const recorder = `
  create table store_move_changes (name text not null, key jsonb not null);
  create table store_move_recording (id text not null);
  create sequence store_move_deadline;
  select setval('store_move_deadline', ${now} + ${idleSecondsMax});
  create function store_move_record() returns trigger language plpgsql as $$ begin
    if ${now} < (select last_value from store_move_deadline) then
      insert into store_move_changes
      select distinct tg_table_name, (select jsonb_object_agg(name, version -> name) from unnest(tg_argv) as name)
      from (values (to_jsonb(old)), (to_jsonb(new))) as versions(version) where version is not null;
    end if;
    return null;
  end $$;
  create function store_move_refuse() returns trigger language plpgsql as $$ begin
    raise exception '${movingMessage}' using errcode = '${movingCode}';
  end $$`;

const databaseOf = (client: pg.PoolClient) => clientDatabase(runOn(client)).kysely;

export function openPostgresDeparture(url: string): Departure & AsyncDisposable {
  const pool = openPool({ url, max: 2, connectMsMax: 10_000, onIdleError: () => {} });
  const using = <T>(work: (client: pg.PoolClient) => Promise<T>) =>
    withClient(pool, work).catch((error: unknown) => Promise.reject(toStoreError(error)));

  /** One transaction that needs the lock of a busy table. */
  async function locking(work: string | ((client: pg.PoolClient) => Promise<void>)): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await using(async (client) => {
          await client.query(`begin isolation level read committed; set local lock_timeout = ${lockMsMax}`);
          await (typeof work === "string" ? client.query(work) : work(client));
          await client.query("commit");
        });
      } catch (error) {
        if (attempt === lockAttemptsMax || !hasCode(error, /^(55P03|40P01)$/)) throw error;
      }
    }
  }

  const rowsOf = async (text: string) => (await using((client) => client.query(text))).rows;

  async function removeRecorder(): Promise<void> {
    const triggers = await rowsOf(
      "select tgrelid::regclass::text as name from pg_trigger where tgname = 'store_move'",
    );
    for (const { name } of triggers) await locking(`drop trigger if exists store_move on ${name}`);
    await locking(`drop table if exists store_move_changes, store_move_recording;
      drop function if exists store_move_record, store_move_refuse; drop sequence if exists store_move_deadline`);
  }

  async function reopen(moveId: string | null): Promise<void> {
    await locking(async (client) => {
      await client.query(`lock table ${moveTable} in exclusive mode`);
      await forgetDeparture(databaseOf(client), moveId);
      await client.query(`do $$ begin if to_regclass('store_move_changes') is not null then
          drop trigger if exists store_move_closed on store_move_changes; delete from store_move_recording;
        end if; end $$`);
    });
    await removeRecorder();
  }

  /** Moves the recording's deadline. Throws unless half of its time was still left, so that no change can have gone unrecorded. */
  async function extendRecording(client: pg.PoolClient, moveId: string, until: string): Promise<void> {
    await client
      .query("lock table store_move_recording in share mode")
      .catch((error: unknown) => Promise.reject(hasCode(error, /^42P01$/) ? recordingLost() : error));
    const { rowCount } = await client.query(
      `select setval('store_move_deadline', greatest(last_value, ${until})) from store_move_deadline, store_move_recording
       where id = $1 and last_value > ${now} + ${idleSecondsMax / 2}`,
      [moveId],
    );
    if (rowCount === 0) throw recordingLost();
  }

  return {
    async record(moveId) {
      const [{ has_citus: hasCitus }] = await rowsOf(
        "select to_regclass('pg_dist_partition') is not null as has_citus",
      );
      if (hasCitus === 1 && (await rowsOf("select from pg_dist_partition limit 1")).length > 0)
        throw new MoveRefused(
          "Citus can't record the changes of distributed tables. Stop the nodes, and use lyceum backup and lyceum restore instead.",
        );
      await reopen(null);
      await locking(async (client) => {
        await queryEach(client, recorder);
        await client.query("insert into store_move_recording values ($1)", [moveId]);
      });
      const tables = await using((client) => tablesIn(databaseOf(client), "postgres"));
      // Creating each trigger waits for the commands that have already written to its table.
      for (const { name, key } of [...tables, { name: "store_pending_events", key: ["serial"] }])
        if (name !== moveTable)
          await locking(`create trigger store_move after insert or update or delete on "${name}" for each row
            execute function store_move_record('${key.join("', '")}')`);
    },
    async takeChanges(moveId) {
      let changes: readonly ChangedRow[] = [];
      await locking(async (client) => {
        await extendRecording(client, moveId, `${now} + ${idleSecondsMax}`);
        changes = (await client.query(`delete from store_move_changes returning name as "table", key`)).rows;
      });
      return changes;
    },
    close: (move) =>
      locking(async (client) => {
        await client.query(`lock table ${moveTable} in exclusive mode`);
        if (move.state === "leaving") {
          await extendRecording(client, move.id, String(never));
          // Creating the trigger waits for every command that has changed something. The trigger then refuses all later commands.
          await client.query(`create trigger store_move_closed before insert on store_move_changes
            execute function store_move_refuse()`);
        }
        await saveMove(databaseOf(client), move);
      }),
    reopen,
    [Symbol.asyncDispose]: () => pool.end(),
  };
}
