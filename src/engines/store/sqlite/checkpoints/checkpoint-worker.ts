/** The thread that makes checkpoints. */
import fs from "node:fs";
import { workerData } from "node:worker_threads";
import { serveThread } from "#base/workers/thread.ts";
import { Connection } from "../connection.ts";
import { readMeta } from "../meta.ts";

const { databaseFile, databaseFd } = workerData as { databaseFile: string; databaseFd: number };
const connection = new Connection(databaseFile, "maintain", 8);

/** Returns the position up to which everything is synced in the database file, or null if it didn't get that far. */
function checkpoint(): number | null {
  // Read this first: the checkpoint covers at least what is committed now.
  const { index } = readMeta(connection.database);
  const wal = connection.database.prepare("PRAGMA wal_checkpoint(PASSIVE)").get() as {
    busy: number;
    log: number;
    checkpointed: number;
  };
  if (wal.busy !== 0 || wal.log !== wal.checkpointed) return null;
  // SQLite skips this sync if someone has committed in the meantime, but the log must not be trimmed without it.
  fs.fdatasyncSync(databaseFd);
  return index;
}

const functions = { checkpoint };
export type CheckpointFunctions = typeof functions;

serveThread(functions);
