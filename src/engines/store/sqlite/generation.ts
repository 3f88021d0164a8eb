/**
 * One generation of the database, with everything that is open on it. An installed snapshot becomes the next
 * generation, which replaces this one while the store is running.
 */
import fs from "node:fs";
import type { Clock } from "#base/clock.ts";
import { Applier } from "./apply.ts";
import { Batches } from "./batch.ts";
import { Checkpointer, type CheckpointWorker } from "./checkpoints/checkpointer.ts";
import { Connection } from "./connection.ts";
import type { FolderPaths } from "./folder.ts";
import type { SqliteLimits } from "./limits.ts";
import { requireKnownFormat } from "./meta.ts";
import type { Report } from "./report.ts";
import type { TurnWatch } from "./turn-watch.ts";

export interface GenerationEvents {
  /** Everything up to this position is synced in the database file. */
  readonly onDurable: (position: number) => void;
  readonly onTrouble: (error: unknown) => void;
}

export interface GenerationOptions {
  readonly limits: SqliteLimits;
  readonly clock: Clock;
  readonly turns: TurnWatch;
  readonly report: Report;
  readonly startCheckpointWorker: (databaseFile: string, databaseFd: number) => CheckpointWorker;
}

export class Generation {
  readonly paths: FolderPaths;
  /** Commands run here. Nothing else writes with it. */
  readonly connection: Connection;
  /** Migrations and entries of the log run here, without foreign keys or triggers. */
  readonly applyConnection: Connection;
  readonly batches: Batches;
  readonly applier: Applier;
  readonly checkpointer: Checkpointer;
  /** Used to sync the database file. Open as long as SQLite has it open. */
  readonly #databaseFd: number;

  /** Opens the database at `paths`. Refuses one that is not ours. */
  constructor(paths: FolderPaths, options: GenerationOptions, events: GenerationEvents) {
    const { limits, clock, turns, report } = options;
    const opened: { close(): void }[] = [];
    try {
      this.paths = paths;
      // Open it before SQLite opens the file and close it afterwards: closing any handle of a file releases its locks.
      const databaseFd = fs.openSync(paths.database, "r+");
      this.#databaseFd = databaseFd;
      opened.push({ close: () => fs.closeSync(databaseFd) });
      this.applyConnection = new Connection(paths.database, "apply", limits.statementsMax);
      opened.push(this.applyConnection);
      requireKnownFormat(this.applyConnection.database, paths.database);
      this.connection = new Connection(paths.database, "write", limits.statementsMax);
      opened.push(this.connection);
      this.batches = new Batches({ connection: this.connection, limits, clock, turns });
      this.applier = new Applier(this.applyConnection);
      this.checkpointer = new Checkpointer({
        connection: this.applyConnection,
        worker: () => options.startCheckpointWorker(paths.database, databaseFd),
        limits,
        report,
        ...events,
      });
    } catch (error) {
      for (const each of opened.reverse()) each.close();
      throw error;
    }
  }

  forgetStatements(): void {
    this.connection.forgetStatements();
    this.applyConnection.forgetStatements();
  }

  async close(): Promise<void> {
    await this.checkpointer.close();
    this.applyConnection.close();
    this.connection.close();
    fs.closeSync(this.#databaseFd);
  }
}
