/**
 * Runs a batch of commands in one transaction, each in a savepoint. Returns the changeset and leaves the transaction
 * open for the caller, who makes it durable. A command that can't share a batch is queued again to run alone.
 */
import type { StatementSync } from "node:sqlite";
import { AssertionError, present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { EntryId } from "#raft/entry.ts";
import { currentSpan, type Span } from "../../telemetry/spans.ts";
import type { Answer, WriteTransaction } from "../port.ts";
import type { PlacedConfiguration } from "../replica/configurations.ts";
import { type Outcome, runCommand, Savepoints } from "./command.ts";
import type { Connection } from "./connection.ts";
import type { SqliteLimits } from "./limits.ts";
import { writeConfiguration } from "./meta.ts";
import type { TurnWatch } from "./turn-watch.ts";

/** A batch may work `batchMsMax` for each group of this many waiting commands. */
const commandsPerStretch = 8;
/** Keeps a batch well below the time between two heartbeats. */
const stretchMax = 8;

/** A command in the queue. Its type is erased here. `commandTask`, which creates it, restores it. */
export interface CommandTask {
  readonly work: (tx: WriteTransaction) => Promise<unknown>;
  readonly resolve: (answer: Answer<unknown>) => void;
  readonly reject: (error: unknown) => void;
  /** The span of the caller that waits for it. */
  readonly span: Span;
  /** Must run in its own batch, because an earlier batch with it had to be undone. */
  alone: boolean;
  outcome: Outcome<unknown> | null;
}

/** A command, and the promise of its answer. */
export function commandTask<T>(work: (tx: WriteTransaction) => Promise<T>): {
  readonly task: CommandTask;
  readonly answer: Promise<Answer<T>>;
} {
  const { promise, resolve, reject } = Promise.withResolvers<Answer<T>>();
  const task = {
    work,
    // The answer has the result of `work`, so it is a T again.
    resolve: resolve as (answer: Answer<unknown>) => void,
    reject,
    span: currentSpan(),
    alone: false,
    outcome: null,
  };
  return { task, answer: promise };
}

/** What a transaction contains: its entry, and the membership that was decided just before. */
export interface AppliedEntry extends EntryId {
  readonly configuration: PlacedConfiguration | null;
}

export interface BatchesOptions {
  readonly connection: Connection;
  readonly limits: SqliteLimits;
  readonly clock: Clock;
  readonly turns: TurnWatch;
}

export class Batches {
  readonly #options: BatchesOptions;
  readonly #savepoints: Savepoints;
  readonly #begin: StatementSync;
  readonly #commit: StatementSync;
  readonly #setMeta: StatementSync;
  /** The commands of the last batch. */
  executed: CommandTask[] = [];

  constructor(options: BatchesOptions) {
    this.#options = options;
    const { database } = options.connection;
    this.#savepoints = new Savepoints(options.connection);
    this.#begin = database.prepare("BEGIN IMMEDIATE");
    this.#commit = database.prepare("COMMIT");
    this.#setMeta = database.prepare("UPDATE _meta SET applied = ?, term = ?");
  }

  /**
   * Runs commands from the start of `queue` until the batch is full. Returns their changeset (empty if nothing changed)
   * and leaves the transaction open. Returns null if the batch was undone and no one waits for it any longer.
   */
  async run(queue: CommandTask[]): Promise<Uint8Array | null> {
    const { connection, limits } = this.#options;
    const { database } = connection;
    connection.boundBytes = 0;
    connection.storageFault = null;
    this.executed = [];
    this.#begin.run();
    const session = database.createSession({ db: "main" });
    let changeset: Uint8Array;
    try {
      await this.#execute(queue);
      if (connection.storageFault !== null) throw connection.storageFault;
      if (!database.isTransaction) {
        this.#sortOut(queue);
        return null;
      }
      changeset = session.changeset();
    } finally {
      session.close();
    }
    if (changeset.length <= limits.entryBytesMax) return changeset;
    this.#split(queue, changeset.length);
    return null;
  }

  /** Commits the open transaction. `place` is null if nothing was changed. */
  commit(place: AppliedEntry | null): void {
    if (place !== null) {
      this.#setMeta.run(place.index, place.term);
      if (place.configuration !== null)
        writeConfiguration(this.#options.connection.database, place.configuration);
    }
    this.#commit.run();
  }

  rollBack(): void {
    const { database } = this.#options.connection;
    if (database.isTransaction) database.exec("ROLLBACK");
  }

  async #execute(queue: CommandTask[]): Promise<void> {
    const { connection, limits, clock, turns } = this.#options;
    const { executed } = this;
    // Each batch costs a sync and a round to the followers. With one slow command in each, a long queue would only grow.
    const stretch = Math.min(stretchMax, Math.ceil(queue.length / commandsPerStretch));
    const fullAt = clock.monotonic() + limits.batchMsMax * stretch;
    for (;;) {
      const task = queue[0];
      if (task === undefined || (task.alone && executed.length > 0)) return;
      queue.shift();
      executed.push(task);
      task.outcome = await runCommand(connection, this.#savepoints, turns, task.work);
      if (connection.storageFault !== null || !connection.database.isTransaction || task.alone) return;
      if (executed.length >= limits.batchCommandsMax || connection.boundBytes >= limits.batchBytesMax) return;
      if (clock.monotonic() >= fullAt) return;
    }
  }

  /** The last command ended the whole transaction. It fails, and the others run again, each in its own batch. */
  #sortOut(queue: CommandTask[]): void {
    const culprit = present(this.executed.pop(), "a batch has a command");
    const outcome = present(culprit.outcome, "an executed command has an outcome");
    culprit.reject(
      outcome.ok ? new AssertionError("a command ended the transaction of its batch") : outcome.error,
    );
    runAgainAlone(queue, this.executed);
  }

  /** The batch is too large for an entry. Undoes it and runs each command alone. One that is still too large fails. */
  #split(queue: CommandTask[], bytes: number): void {
    this.rollBack();
    const max = this.#options.limits.entryBytesMax;
    const tooLarge = `a command changed ${bytes} bytes, but the limit is ${max}: work in chunks`;
    if (this.executed.length > 1) runAgainAlone(queue, this.executed);
    else this.executed[0]?.reject(new AssertionError(tooLarge));
  }
}

function runAgainAlone(queue: CommandTask[], tasks: readonly CommandTask[]): void {
  for (const task of tasks) task.alone = true;
  queue.unshift(...tasks);
}
