import type { DatabaseSync } from "node:sqlite";

/** Does all of the work, or nothing if it fails. */
export function inTransaction<T>(database: DatabaseSync, work: () => T): T {
  database.exec("begin immediate");
  try {
    const result = work();
    database.exec("commit");
    return result;
  } catch (error) {
    // A full disk has already ended it.
    if (database.isTransaction) database.exec("rollback");
    throw error;
  }
}

/** Reads without seeing what is written in the meantime. */
export function inSnapshot<T>(database: DatabaseSync, work: () => T): T {
  database.exec("begin");
  try {
    return work();
  } finally {
    if (database.isTransaction) database.exec("rollback");
  }
}
