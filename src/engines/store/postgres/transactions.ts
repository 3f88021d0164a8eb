/** One attempt at a command, or one read: everything on a connection from BEGIN to the end. */
import type pg from "pg";
import { assert, present } from "#base/assert.ts";
import { keyNumber } from "../changes.ts";
import {
  type Database,
  eventLogCompleteTo,
  isSnapshot,
  snapshotStamp,
  type WriteTransaction,
} from "../port.ts";
import { insertChanges, type Stamping } from "./change-log.ts";
import { type ChangeSet, type IdColumns, notingChanges } from "./changed-rows.ts";
import { queryEach, sendTogether } from "./connections.ts";
import { clientDatabase } from "./dialect.ts";
import { insertPendingEvents } from "./event-sequencer.ts";
import { failureToBegin, hasCode, isConflict, isConnectionLoss, unknownCommit } from "./failures.ts";
import { isOutdatedStatement, statementRunner } from "./prepared-statements.ts";
import { beginInTurn } from "./queues.ts";
import { RepeatedReads } from "./repeated-reads.ts";

/** Limits on what one command or read may ask of the database. */
const commandStatementMsMax = 10_000;
const commandLockMsMax = 5_000;
export const readStatementMsMax = 20_000;
const idleMsMax = 10_000;
/** The time limit for BEGIN, which a connection pooler holds back while it has no free connection. */
const beginMsMax = 10_000;

/**
 * Serializable, so that a command sees and changes rows as if it ran alone, like on SQLite. Without sequential scans,
 * the predicate locks stay on index pages, so that commands on distant rows do not conflict.
 */
const beginCommand = (
  first: string,
) => `begin isolation level serializable; ${first}; set local enable_seqscan = off;
  set local statement_timeout = ${commandStatementMsMax}; set local lock_timeout = ${commandLockMsMax};
  set local idle_in_transaction_session_timeout = ${idleMsMax}`;

export interface CommandOptions {
  readonly migrations: ReadonlySet<string> | undefined;
  readonly idColumns: IdColumns;
  /** Collects the rows that the command changes, even if it fails in the end. */
  readonly changed: ChangeSet;
  readonly queue: string | null;
  /** SQL for the primary's position. */
  readonly position: string;
}

export interface CommandOutcome<T> {
  readonly value: T;
  /** A position after the commit. */
  readonly position: number;
  readonly hasEvents: boolean;
}

/** Runs `work` once on `client`, from BEGIN to COMMIT. Throws the conflict if another attempt may succeed. */
export async function runCommand<T>(
  client: pg.PoolClient,
  work: (tx: WriteTransaction) => Promise<T>,
  options: CommandOptions,
): Promise<CommandOutcome<T>> {
  /** The error that makes this attempt fail, even if the work has replaced it with another. */
  let fatal: unknown = null;
  let isOpen = true;
  const run = await statementRunner(client, "command").catch(cannotBegin);
  const begin = (first = "") => queryEach(client, beginCommand(first), beginMsMax);
  await (options.queue === null ? begin() : beginInTurn(client, options.queue, begin)).catch(cannotBegin);
  const send = async (sql: string, values?: readonly unknown[]) => {
    sendTogether(client);
    try {
      return await (values === undefined ? client.query(sql) : run(sql, values));
    } catch (error) {
      if (isConflict(error) || isConnectionLoss(error) || isOutdatedStatement(error)) fatal ??= error;
      throw error;
    }
  };
  const requireOpen = () => assert(isOpen, "a transaction was used after its command had ended");
  const query: typeof send = async (sql, values) => {
    requireOpen();
    return send(sql, values);
  };
  /** For statements whose result we don't need. They share the round trip of the next one. */
  const sendAhead = (sql: string, values?: readonly unknown[]) =>
    send(sql, values).catch((error: unknown) => {
      fatal ??= error;
    });
  const reads = new RepeatedReads(({ sql, parameters }) => query(sql, parameters));
  const database = clientDatabase(
    notingChanges(reads.run, options.idColumns, options.changed),
    options.migrations,
  );
  let hasEvents = false;
  let savepoints = 0;
  const tx: WriteTransaction = {
    database: database.kysely,
    async attempt(inner) {
      requireOpen();
      savepoints += 1;
      const savepoint = `attempt_${savepoints}`;
      void sendAhead(`savepoint ${savepoint}`);
      try {
        const value = await inner();
        requireOpen();
        void sendAhead(`release savepoint ${savepoint}`);
        return value;
      } catch (error) {
        reads.forget();
        if (fatal === null) await query(`rollback to savepoint ${savepoint}; release savepoint ${savepoint}`);
        throw error;
      }
    },
    async appendEvents(events) {
      hasEvents = true;
      requireOpen();
      void sendAhead(insertPendingEvents, [JSON.stringify(events)]);
    },
  };
  let value: T;
  try {
    value = await work(tx).finally(() => {
      isOpen = false;
      reads.forget();
    });
    if (fatal !== null) throw fatal;
  } catch (error) {
    if (!isConnectionLoss(fatal)) await client.query("rollback");
    throw fatal ?? error;
  }
  const { changes } = options.changed;
  const logging =
    changes?.length === 0
      ? null
      : sendAhead(insertChanges, [changes && JSON.stringify(changes.map(keyNumber))]);
  const position = await commit(client, options.position);
  await logging;
  if (position === null && fatal !== null) throw fatal;
  assert(position !== null, "a command hid a database error; nothing was changed");
  return { value, position, hasEvents };
}

/** Null if a statement had failed, so that nothing was committed. */
async function commit(client: pg.PoolClient, position: string): Promise<number | null> {
  const [committed, after] = await queryEach(client, `commit; select ${position} as position`).catch(
    (error: unknown) => {
      // Any other error may have come after the commit.
      throw hasCode(error, /^(40001|40P01|23)/) ? error : unknownCommit(error);
    },
  );
  // PostgreSQL answers the COMMIT of a failed transaction with a ROLLBACK and no error.
  return committed?.command === "COMMIT" ? (after?.rows[0].position ?? 0) : null;
}

export interface SnapshotOptions {
  readonly migrations: ReadonlySet<string> | undefined;
  /** SQL for a position that is at or after everything in the snapshot. Null in the result if this is the wrong server. */
  readonly position: string;
  /** SQL for the last position of the event log that may be read, or null for no limit. */
  readonly eventLogEnd: string;
  readonly statementMsMax: number;
  /** Set if the snapshot should get a stamp. */
  readonly stamping?: Stamping | undefined;
}

/** Runs `work` on one snapshot. Null if the server has no position. */
export async function runRead<T>(
  client: pg.PoolClient,
  work: (database: Database) => Promise<T>,
  options: SnapshotOptions,
): Promise<{ readonly value: T; readonly position: number } | null> {
  const run = await statementRunner(client, "read").catch(cannotBegin);
  sendTogether(client);
  const begun = queryEach(
    client,
    `begin isolation level repeatable read read only; set local statement_timeout = ${options.statementMsMax};
      set local idle_in_transaction_session_timeout = ${idleMsMax}`,
    beginMsMax,
  );
  const ends = run(
    `select ${options.position} as position, ${options.eventLogEnd} as event_log_end`,
    [],
  ).then(({ rows }): { position: number | null; event_log_end: number | null } =>
    present(rows[0], "a select without a table gives one row"),
  );
  const stamped = options.stamping?.(
    run,
    ends.then(
      (row) => row.position,
      () => null,
    ),
  );
  const [, { position, event_log_end: eventLogEnd }, stamp] = await Promise.all([begun, ends, stamped]).catch(
    cannotBegin,
  );
  const { kysely, end } = clientDatabase(({ sql, parameters }) => run(sql, parameters), options.migrations);
  const database = Object.assign(kysely, {
    [eventLogCompleteTo]: eventLogEnd ?? undefined,
    [isSnapshot]: true as const,
    // Shards commit one after the other, so they have no common snapshot.
    [snapshotStamp]: eventLogEnd === null ? stamp : undefined,
  });
  let isLost = false;
  try {
    return position === null ? null : { value: await work(database), position };
  } catch (error) {
    isLost = isConnectionLoss(error);
    throw error;
  } finally {
    end();
    if (!isLost) await client.query("rollback");
  }
}

function cannotBegin(error: unknown): never {
  throw failureToBegin(error);
}
