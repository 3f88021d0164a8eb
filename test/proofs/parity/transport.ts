/** What the proofs need from a transport: a call, a file to send, files to receive. */
import { createHash } from "node:crypto";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";

/** The result of a call: the output (for a stream, the list of its chunks), or the code of the refusal. */
export type Outcome = { readonly output: JsonValue } | { readonly code: string };

/** The result of a read with files. Some transports say less in the answer than others, so we compare the files. */
export type Taken = { readonly code: string } | { readonly files: readonly TakenFile[] };

export interface TakenFile {
  readonly fileName: string;
  readonly bytes: number;
  readonly sha256: string;
  /** The text itself, if it is a `text`. */
  readonly text?: string;
}

export interface SentFile {
  readonly fileName: string;
  readonly content: Uint8Array;
  /** Only this many bytes arrive. Default: all. */
  readonly arriving?: number;
  /** The announced size, if it is wrong. */
  readonly announced?: number;
}

/** Bytes to send, or an existing upload. */
export type Sending = SentFile | { readonly uploadId: string };

export interface OpenTransport {
  ask(operation: RegisteredOperation, input: JsonObject, token: string | null): Promise<Outcome>;
  send(
    operation: RegisteredOperation,
    input: JsonObject,
    sending: Sending,
    token: string | null,
  ): Promise<Outcome>;
  take(operation: RegisteredOperation, input: JsonObject, token: string | null): Promise<Taken>;
  /** The bytes of the one file of `operation` from `offset` on, as this transport resumes a download. */
  goOn(
    operation: RegisteredOperation,
    input: JsonObject,
    offset: number,
    token: string | null,
  ): Promise<TakenFile>;
  close(): Promise<void>;
}

export function takenFile(fileName: string, content: Uint8Array, text?: string): TakenFile {
  const sha256 = createHash("sha256").update(content).digest("hex");
  return { fileName, bytes: content.length, sha256, ...(text === undefined ? {} : { text }) };
}

/**
 * Sorted, so that the order does not depend on the transport, and without duplicates: gRPC sends a file once, even if the
 * answer names it twice.
 */
export function inOrder(files: readonly TakenFile[]): readonly TakenFile[] {
  const byName = new Map(files.map((file) => [`${file.fileName} ${file.sha256}`, file]));
  return [...byName].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, file]) => file);
}

export const plain = (value: JsonValue) => (typeof value === "string" ? value : JSON.stringify(value));
