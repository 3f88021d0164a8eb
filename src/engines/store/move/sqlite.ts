/** A move away from SQLite. The changes come from the changesets that the store commits anyway. */
import type { Clock } from "#base/clock.ts";
import type { WriteTransaction } from "../port.ts";
import { changedKeys } from "../sqlite/changed-rows.ts";
import type { Connection } from "../sqlite/connection.ts";
import {
  type ChangedRow,
  type Departure,
  type Move,
  moving,
  recordingIdleMsMax,
  recordingLost,
} from "./departure.ts";
import { forgetDeparture, moveTable, saveMove } from "./move-table.ts";

export interface SqliteDepartureOptions {
  readonly clock: Clock;
  readonly connection: () => Connection;
  /** Runs a command even if the store is closed. */
  readonly submit: (work: (tx: WriteTransaction) => Promise<void>) => Promise<unknown>;
}

export class SqliteDeparture implements Departure {
  readonly #options: SqliteDepartureOptions;
  #recording: { readonly moveId: string; readonly rows: ChangedRow[]; takenAt: number } | null = null;
  #isClosed = false;

  constructor(options: SqliteDepartureOptions) {
    this.#options = options;
    this.committed(undefined);
  }

  /** Call this after each commit. Without changesets, anything may have changed. */
  committed(changesets: readonly Uint8Array[] | undefined): void {
    const connection = this.#options.connection();
    const mayHaveMoved = changesets?.some((each) =>
      Buffer.from(each.buffer, each.byteOffset, each.byteLength).includes(moveTable),
    );
    if (mayHaveMoved !== false)
      this.#isClosed =
        connection.run("select 1 from sqlite_schema where name = ?", [moveTable]).rows.length > 0 &&
        connection.run(`select 1 from ${moveTable} where state in ('leaving', 'moved')`, []).rows.length > 0;
    const recording = this.#recording;
    if (recording === null) return;
    if (changesets === undefined || this.#options.clock.monotonic() - recording.takenAt > recordingIdleMsMax)
      this.#recording = null;
    else for (const row of changedKeys(connection, changesets)) recording.rows.push(row);
  }

  /**
   * Call this when a command runs, not when it's queued. Commands in the batch that closes the store still pass, and their
   * changes are recorded.
   */
  demandOpen(): void {
    if (this.#isClosed) throw moving();
  }

  async record(moveId: string): Promise<void> {
    this.#recording = { moveId, rows: [], takenAt: this.#options.clock.monotonic() };
  }

  async takeChanges(moveId: string): Promise<readonly ChangedRow[]> {
    if (this.#recording?.moveId !== moveId) throw recordingLost();
    this.#recording.takenAt = this.#options.clock.monotonic();
    return this.#recording.rows.splice(0);
  }

  async close(move: Move): Promise<void> {
    await this.#options.submit(({ database }) => saveMove(database, move));
  }

  async reopen(moveId: string | null): Promise<void> {
    await this.#options.submit(async ({ database }) => {
      await forgetDeparture(database, moveId);
      this.#recording = null;
    });
  }
}
