/** The thread that makes checkpoints. It answers each message with how far the database file is durable. */
import fs from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { present } from "#base/assert.ts";
import { Connection, type SentError, toSent } from "../connection.ts";
import { readMeta } from "../meta.ts";

export interface CheckpointAnswer {
  /** Everything up to this position is synced in the database file. Null if it did not get that far. */
  readonly durable: number | null;
  readonly error: SentError | null;
}

const { databaseFile, databaseFd } = workerData as { databaseFile: string; databaseFd: number };
const connection = new Connection(databaseFile, "maintain", 8);
const port = present(parentPort, "this file runs as a worker");

port.on("message", () => port.postMessage(checkpoint()));

function checkpoint(): CheckpointAnswer {
  try {
    // Read this first: the checkpoint covers at least what is committed now.
    const { index } = readMeta(connection.database);
    const wal = connection.database.prepare("PRAGMA wal_checkpoint(PASSIVE)").get() as {
      busy: number;
      log: number;
      checkpointed: number;
    };
    if (wal.busy !== 0 || wal.log !== wal.checkpointed) return { durable: null, error: null };
    // SQLite skips this sync if someone has committed in the meantime, but the log must not be trimmed without it.
    fs.fdatasyncSync(databaseFd);
    return { durable: index, error: null };
  } catch (error) {
    return { durable: null, error: toSent(error) };
  }
}
