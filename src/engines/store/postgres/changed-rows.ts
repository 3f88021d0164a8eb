/**
 * Finds out which rows any node has changed. A trigger on each table sends the ids of a row as a notification, which
 * PostgreSQL delivers to all nodes after the commit.
 */
import pg from "pg";
import type { Clock } from "#base/clock.ts";
import { type Changes, idColumn, idLengthMax, rowKey } from "../changes.ts";

const name = "store_changed";
const retryMs = 1_000;
/** A connection that only listens would never notice that its server is gone. */
const probeEveryMs = 10_000;

const createFunction = `create or replace function ${name}() returns trigger language plpgsql as $body$ begin
  perform pg_notify('${name}', jsonb_build_array(tg_table_name, array(
    select distinct jsonb_build_array(key, left(value, ${idLengthMax}))
    from unnest(array[to_jsonb(old), to_jsonb(new)]) as version, jsonb_each_text(version)
    where key ~ '${idColumn.source}' and value is not null))::text);
  return null;
end $body$`;

const tablesWithoutTrigger = `select c.oid::regclass::text as "table" from pg_class c
  join pg_class ours on ours.oid = 'store_migrations'::regclass and ours.relnamespace = c.relnamespace
  where c.relkind = 'r' and pg_has_role(c.relowner, 'usage')
    and not exists (select from pg_trigger where tgrelid = c.oid and tgname = '${name}')`;

/** Adds the trigger to new tables, one at a time, so that it can't deadlock with the commands of other nodes. */
export async function addChangeTriggers(client: pg.PoolClient): Promise<void> {
  const { rows } = await client.query<{ table: string }>(tablesWithoutTrigger);
  if (rows.length > 0) await client.query(createFunction);
  for (const { table } of rows)
    await client.query(
      `create trigger ${name} after insert or update or delete on ${table} for each row execute function ${name}()`,
    );
}

export interface ListenOptions {
  readonly connection: pg.ClientConfig;
  readonly clock: Clock;
  readonly listener: (changes: Changes) => void;
  readonly onError: (error: unknown) => void;
}

/** Listens on its own connection, and connects again if that breaks. Returns a function that stops it. */
export function listenForChanges({ connection, clock, listener, onError }: ListenOptions): () => void {
  let current: pg.Client | null = null;
  let cancel = () => {};

  function stop(): void {
    cancel();
    void current?.end();
    current = null;
  }

  function connect(): void {
    const client = new pg.Client({ ...connection, query_timeout: probeEveryMs });
    current = client;
    const failed = (error: unknown) => {
      if (current !== client) return;
      stop();
      cancel = clock.after(retryMs, connect);
      onError(error);
    };
    const listen = async () => {
      await client.query(`listen ${name}`);
      if (current === client) cancel = clock.after(probeEveryMs, () => void listen().catch(failed));
    };
    client.on("error", failed);
    client.on("notification", ({ payload = "" }) => listener(changesIn(payload)));
    client
      .connect()
      .then(listen)
      // No one has heard what was committed until now.
      .then(() => listener(null), failed);
  }

  connect();
  return stop;
}

function changesIn(payload: string): Changes {
  try {
    const [table, ids] = JSON.parse(payload) as [string, [string, string][]];
    return [table, ...ids.map(([column, id]) => rowKey(table, column, id))];
  } catch {
    // Every user of the database can send notifications.
    return null;
  }
}
