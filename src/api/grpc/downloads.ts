/** Sends files as a stream: first the facts that the policy allows, then the contents, as fast as the client reads. */
import type { Readable } from "node:stream";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { SentFile, StoredFile } from "#kernel/files/anonymous-files.ts";
import type { DownloadKind } from "#kernel/files/open-downloads.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { CallRequest } from "#kernel/run/call.ts";

/** The maximum size of a chunk, well below the 4 MiB that clients accept by default. */
const chunkBytesMax = 256 * 1024;

/** A file in a response, and its place there. */
export interface NamedFile extends StoredFile {
  readonly path: string;
  /** The last map key on the way to the file, or empty. */
  readonly key: string;
}

/** Counts a call as a download until the result is disposed. Refuses if the person has too many. */
export async function countDownload(
  kernel: Kernel,
  kind: DownloadKind,
  request: CallRequest,
): Promise<Disposable> {
  return {
    [Symbol.dispose]: kernel.countDownload(kind, await kernel.admit(request), request.origin.address),
  };
}

/** The contents of a blob from `offset` on, in chunks. */
export async function* chunksOfBlob(file: SentFile, offset: number): AsyncGenerator<Uint8Array> {
  if (offset < 0 || offset > file.bytes)
    throw invalidField("offset", `Must be between 0 and ${file.bytes}, the size of the file.`);
  if (file.bytes === offset) return;
  // The hash is only checked when the whole file is read.
  const source = await file.open(offset === 0 ? undefined : { start: offset, end: file.bytes - 1 });
  yield* chunksOf(source);
}

/** Splits `source` into chunks. Closes it even if the client stops reading. */
export async function* chunksOf(source: Readable): AsyncGenerator<Uint8Array> {
  try {
    for await (const bytes of source as AsyncIterable<Uint8Array>)
      for (let at = 0; at < bytes.length; at += chunkBytesMax) yield bytes.subarray(at, at + chunkBytesMax);
  } finally {
    source.destroy();
  }
}

/** The files in a response, in order. A file that is listed twice for the same key counts once. */
export function filesIn(answer: JsonValue): NamedFile[] {
  const first = new Map<string, NamedFile>();
  for (const file of referencesIn(answer, "", "")) {
    const same = `${file.key} ${file.sha256}`;
    if (!first.has(same)) first.set(same, file);
  }
  return [...first.values()];
}

/** Every `FileReference` in a response, in order. */
function referencesIn(answer: JsonValue, path: string, key: string): NamedFile[] {
  if (answer === null || typeof answer !== "object") return [];
  if (Array.isArray(answer))
    return answer.flatMap((each, index) => referencesIn(each, join(path, String(index)), key));
  const { sha256, bytes, fileName, mediaType } = answer;
  if (
    typeof sha256 === "string" &&
    typeof bytes === "number" &&
    typeof fileName === "string" &&
    typeof mediaType === "string"
  )
    return [{ ...(answer as StoredFile), path, key }];
  return Object.entries(answer as JsonObject).flatMap(([name, each]) =>
    referencesIn(each, join(path, name), keyFrom(name, key)),
  );
}

/** Map keys are ids, while field names are in camel case. */
function keyFrom(name: string, key: string): string {
  return /^[a-z][A-Za-z0-9]*$/.test(name) ? key : name;
}

function join(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}
