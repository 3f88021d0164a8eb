/**
 * Runs one command in its savepoint. Everything it writes is kept or undone together. Some things are forbidden:
 * waiting for something else, hiding a database error, ending the transaction, or overlapping attempts. They make the
 * command fail as a bug, and do not harm the other commands.
 */
import type { StatementSync } from "node:sqlite";
import { AssertionError, assert } from "#base/assert.ts";
import { eventTable, type UnorderedEvent } from "../event-log.ts";
import type { WriteTransaction } from "../port.ts";
import type { Connection } from "./connection.ts";
import { Lease } from "./dialect.ts";
import type { TurnWatch } from "./turn-watch.ts";

export type Outcome<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: unknown };

/** Savepoints for commands and their attempts, prepared once. */
export class Savepoints {
  readonly command: SavepointStatements;
  readonly attempt: SavepointStatements;

  constructor(connection: Connection) {
    this.command = savepointStatements(connection, "command");
    this.attempt = savepointStatements(connection, "attempt");
  }
}

interface SavepointStatements {
  readonly begin: StatementSync;
  readonly release: StatementSync;
  readonly rollback: StatementSync;
}

function savepointStatements({ database }: Connection, name: string): SavepointStatements {
  return {
    begin: database.prepare(`SAVEPOINT ${name}`),
    release: database.prepare(`RELEASE ${name}`),
    rollback: database.prepare(`ROLLBACK TO ${name}`),
  };
}

/**
 * Runs `work` in the open transaction. If the transaction has ended afterwards, the caller sees that on the connection.
 */
export async function runCommand<T>(
  connection: Connection,
  savepoints: Savepoints,
  turns: TurnWatch,
  work: (tx: WriteTransaction) => Promise<T>,
): Promise<Outcome<T>> {
  const { database } = connection;
  savepoints.command.begin.run();
  const lease = new Lease(connection);
  const tx = new CommandTransaction(connection, lease, savepoints.attempt);
  let outcome = await withoutWaiting("a command", turns, () => work(tx));
  lease.giveBack();
  if (!database.isTransaction) {
    const cause = outcome.ok ? lease.failure : outcome.error;
    return {
      ok: false,
      error: new AssertionError("a command ended the transaction of its batch", { cause }),
    };
  }
  const bug = tx.bug();
  if (outcome.ok && bug !== null) outcome = { ok: false, error: bug };
  if (!outcome.ok) savepoints.command.rollback.run();
  savepoints.command.release.run();
  return outcome;
}

/** Settles like `work`, or with a bug if the event loop turns first. */
export function withoutWaiting<T>(
  what: string,
  turns: TurnWatch,
  work: () => Promise<T>,
): Promise<Outcome<T>> {
  return new Promise((resolve) => {
    const stop = turns.watch(() =>
      resolve({
        ok: false,
        error: new AssertionError(
          `${what} awaited something other than its queries: do slow work before the command`,
        ),
      }),
    );
    const settle = (outcome: Outcome<T>) => {
      stop();
      resolve(outcome);
    };
    try {
      work().then(
        (value) => settle({ ok: true, value }),
        (error: unknown) => settle({ ok: false, error }),
      );
    } catch (error) {
      settle({ ok: false, error });
    }
  });
}

const takePositions = "update _event_position set last = last + ? returning last";
const insertEvent = `insert into ${eventTable} (position, type, data, at) values (?, ?, ?, ?)`;

class CommandTransaction implements WriteTransaction {
  readonly database: Lease["database"];
  readonly #connection: Connection;
  readonly #lease: Lease;
  readonly #attempt: SavepointStatements;
  #depth = 0;
  #overlap: AssertionError | null = null;

  constructor(connection: Connection, lease: Lease, attempt: SavepointStatements) {
    this.#connection = connection;
    this.#lease = lease;
    this.#attempt = attempt;
    this.database = lease.database;
  }

  /** Why the command must fail although it did not throw. */
  bug(): AssertionError | null {
    if (this.#overlap !== null) return this.#overlap;
    if (this.#depth > 0) return new AssertionError("a command ended before an attempt that it had begun");
    if (this.#lease.failure !== null) return swallowed(this.#lease.failure);
    return null;
  }

  async attempt<T>(work: () => Promise<T>): Promise<T> {
    this.#requireOpen();
    const failureBefore = this.#lease.failure;
    this.#attempt.begin.run();
    const depth = ++this.#depth;
    try {
      const value = await work();
      this.#requireOpen();
      if (this.#lease.failure !== failureBefore) throw swallowed(this.#lease.failure);
      this.#end(depth, false);
      return value;
    } catch (error) {
      this.#end(depth, true);
      this.#lease.failure = failureBefore;
      throw error;
    }
  }

  async appendEvents(events: readonly UnorderedEvent[]): Promise<void> {
    this.#requireOpen();
    const { rows } = this.#connection.run(takePositions, [events.length]);
    let position = Number(rows[0]?.last) - events.length;
    for (const { type, data, at } of events) this.#connection.run(insertEvent, [++position, type, data, at]);
  }

  #requireOpen(): void {
    assert(this.#lease.isOpen, "a transaction was used after its command had ended");
  }

  /** Ends the innermost savepoint. If that belongs to another attempt, the whole command has to fail. */
  #end(depth: number, undo: boolean): void {
    if (!this.#lease.isOpen || !this.#connection.database.isTransaction || this.#overlap !== null) return;
    if (depth !== this.#depth) {
      this.#overlap = new AssertionError(
        "two attempts of a command overlap: await one before the next begins",
      );
      return;
    }
    if (undo) this.#attempt.rollback.run();
    this.#attempt.release.run();
    this.#depth--;
  }
}

function swallowed(cause: unknown): AssertionError {
  return new AssertionError("a command went on after an error of the database: use ON CONFLICT instead", {
    cause,
  });
}
