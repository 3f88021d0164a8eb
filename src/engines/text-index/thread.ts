/** A thread that changes or searches the index file. It answers calls in order. */
import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { present } from "#base/assert.ts";
import { serveThread } from "#base/workers/thread.ts";
import { type FileFailure, fileFailureOf } from "./file-failures.ts";
import { removeIndexFile } from "./index-file.ts";
import { createIndexReader } from "./index-reader.ts";
import { createIndexWriter } from "./index-writer.ts";

/** Sent with every call. It only changes after `close`, when the thread serves another index. */
export interface ThreadTask {
  readonly file: string;
  readonly does: "writes" | "reads";
}

/** What a call throws. */
export interface IndexError extends Error {
  /** Null if the file did not cause the error. */
  readonly failure: FileFailure | null;
}

type Calls = Readonly<Record<string, (...values: readonly unknown[]) => unknown>>;

let calls: Calls | null = null;

function run({ file, does }: ThreadTask, name: string, values: readonly unknown[]): unknown {
  try {
    // Opened in a call, so that errors are reported like all others. The next call tries again.
    calls ??= (does === "writes" ? openWriter(file) : openReader(file)) as unknown as Calls;
    const result = present(calls[name], `the index has a call ${name}`)(...values);
    if (name === "close") calls = null;
    return result;
  } catch (error) {
    const failure = error instanceof NotAnIndex ? "broken" : fileFailureOf(error);
    throw Object.assign(new Error(String(error)), { failure }) satisfies IndexError;
  }
}

const functions = { run };
export type IndexFunctions = typeof functions;

serveThread(functions);

/** SQLite can read the file, but it doesn't have the tables of an index. */
class NotAnIndex extends Error {}

function openReader(file: string) {
  return opened(new DatabaseSync(file, { readOnly: true, timeout: 1_000 }), createIndexReader);
}

/** Deletes an unreadable file. Everything in it can be rebuilt. */
function openWriter(file: string) {
  mkdirSync(dirname(file), { recursive: true });
  const open = () => opened(new DatabaseSync(file, { timeout: 5_000 }), createIndexWriter);
  try {
    return open();
  } catch (error) {
    if (!(error instanceof NotAnIndex) && fileFailureOf(error) !== "broken") throw error;
    removeIndexFile(file);
    return open();
  }
}

function opened<Side>(database: DatabaseSync, create: (database: DatabaseSync) => Side): Side {
  try {
    return create(database);
  } catch (error) {
    database.close();
    // Our SQL statements are fixed, so if SQLite rejects one, the file must lack the tables of an index.
    if (error instanceof Error && "errcode" in error && error.errcode === sqliteError)
      throw new NotAnIndex(error.message, { cause: error });
    throw error;
  }
}

/** SQLITE_ERROR: a statement refers to something that does not exist, or is invalid. */
const sqliteError = 1;
