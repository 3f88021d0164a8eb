/**
 * Accepts files as a stream. The input is checked before the first byte, the file is written at the speed of the disk,
 * and the operation gets a finished upload. Interrupted streams leave nothing behind.
 */

import type { Clock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Upload, Uploads } from "#engines/blobs/port.ts";
import { asCaller } from "#engines/caller.ts";
import { actorKey } from "#kernel/declare/actor.ts";
import { asRefusal, invalidField } from "#kernel/declare/errors.ts";
import { missingUpload } from "#kernel/files/upload-facts.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { CallAnswer, CallRequest } from "#kernel/run/call.ts";

/** How long a client can pause in the middle of a file. */
const uploadSilenceMsMax = 60_000;

/** A placeholder for the upload while the rest of the input is checked. */
const pendingUploadId = "pending";

export type UploadPart =
  | { readonly case: "start"; readonly input: JsonObject }
  | { readonly case: "chunk"; readonly bytes: Uint8Array };

/** The fields at the start that belong to the transport, and the operation's input. */
interface Start {
  readonly input: JsonObject;
  readonly uploadId: string | null;
  readonly fileName: string | null;
  readonly bytesExpected: number | null;
  readonly sha256: string | null;
}

/** Receives the file, then calls the operation. */
export async function callWithUpload(
  kernel: Pick<Kernel, "admit" | "call" | "services">,
  request: Omit<CallRequest, "input">,
  parts: AsyncIterable<UploadPart>,
  clock: Clock,
): Promise<CallAnswer> {
  const stream = parts[Symbol.asyncIterator]();
  const first = await nextInTime(stream, clock);
  if (first.done === true || first.value.case !== "start")
    throw invalidField(
      "start",
      "The first message of the stream must be the start, with the fields of the input.",
    );
  const start = startOf(first.value.input);
  const { blobs } = kernel.services;
  if (start.uploadId !== null) {
    for await (const chunk of chunksOf(stream, clock))
      if (chunk.length > 0) throw invalidField("chunk", "Don't send any contents with an upload_id.");
    return kernel.call({ ...request, input: { ...start.input, uploadId: start.uploadId } });
  }
  if (start.fileName === null) throw invalidField("fileName", "Required if you send the file's contents.");
  const announced = { ...request, input: { ...start.input, uploadId: pendingUploadId } };
  const actor = await kernel.admit(announced).catch((error: unknown) => {
    if (asRefusal(error) === null) throw error;
    // The operation is still called below, without the file, so that its refusal is recorded in the audit trail.
    return null;
  });
  if (actor === null) return kernel.call(announced);
  const { fileName, bytesExpected } = start;
  const owner = actorKey(actor);
  const upload = await asCaller(owner, () => blobs.beginUpload({ owner, fileName, bytesExpected }));
  try {
    await asCaller(owner, () => fill(blobs, upload, chunksOf(stream, clock), start));
    return await kernel.call({ ...request, input: { ...start.input, uploadId: upload.id } as JsonValue });
  } catch (error) {
    await blobs.abandonUpload(upload.id);
    throw error;
  }
}

async function fill(
  blobs: Uploads,
  upload: Upload,
  chunks: AsyncIterable<Uint8Array>,
  start: Start,
): Promise<void> {
  // An empty file is complete before it starts.
  const filled = upload.finished === null ? await blobs.appendToUpload(upload.id, 0, chunks) : upload;
  if (upload.finished !== null)
    for await (const chunk of chunks)
      if (chunk.length > 0)
        throw invalidField("chunk", "The announced size of the file was 0, but it has contents.");
  const finished =
    filled.finished ?? (start.bytesExpected === null ? (await blobs.finishUpload(upload.id)).finished : null);
  if (finished === null)
    throw missingUpload(
      `The stream ended after ${filled.bytesReceived} of ${start.bytesExpected} bytes. Send the whole file.`,
      "chunk",
    );
  if (start.sha256 !== null && start.sha256 !== finished.sha256)
    throw invalidField(
      "sha256",
      `The file was damaged in transit (its SHA-256 hash is ${finished.sha256}). Send it again.`,
    );
}

async function* chunksOf(stream: AsyncIterator<UploadPart>, clock: Clock): AsyncIterable<Uint8Array> {
  for (;;) {
    const next = await nextInTime(stream, clock);
    if (next.done === true) return;
    if (next.value.case === "start")
      throw invalidField("start", "The start can only be sent once, in the first message.");
    yield next.value.bytes;
  }
}

/** The next part. Refuses if the client pauses for too long, because the upload needs disk space. */
async function nextInTime(
  stream: AsyncIterator<UploadPart>,
  clock: Clock,
): Promise<IteratorResult<UploadPart>> {
  const silence = Promise.withResolvers<never>();
  const cancel = clock.after(uploadSilenceMsMax, () =>
    silence.reject(
      invalidField(
        "chunk",
        `No data has arrived for ${uploadSilenceMsMax / 1_000} seconds. Send the file again.`,
      ),
    ),
  );
  try {
    return await Promise.race([stream.next(), silence.promise]);
  } finally {
    cancel();
  }
}

function startOf(fields: JsonObject): Start {
  const { uploadId, fileName, bytesExpected, sha256, ...input } = fields;
  if (typeof bytesExpected === "number" && bytesExpected < 0)
    throw invalidField("bytesExpected", "The size can't be negative.");
  if (sha256 !== undefined && !/^[0-9a-f]{64}$/.test(String(sha256)))
    throw invalidField("sha256", "Must be 64 characters: 0-9 and a-f.");
  return {
    input,
    uploadId: typeof uploadId === "string" ? uploadId : null,
    fileName: typeof fileName === "string" && fileName !== "" ? fileName : null,
    bytesExpected: typeof bytesExpected === "number" ? bytesExpected : null,
    sha256: typeof sha256 === "string" ? sha256 : null,
  };
}
