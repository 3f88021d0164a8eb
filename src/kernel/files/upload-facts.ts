/**
 * The file that a command uses. The node that received it looks it up and copies it to enough nodes that no single
 * failure can lose it. Then the command continues. Commands only carry these facts, never the file.
 */

import type { JsonObject } from "#base/json.ts";
import type { FinishedUpload, Upload } from "#engines/blobs/port.ts";
import { uploadLifetimeMs } from "#engines/blobs/port.ts";
import type { ReplicatedBlobs } from "#engines/blobs/replicated/port.ts";
import { uploadMissing } from "#shared/final-refusal.ts";
import { type Actor, actorKey } from "../declare/actor.ts";
import { type Failure, Refusal, refusalOf } from "../declare/errors.ts";
import type { Services } from "../declare/services.ts";
import type { UploadedBlob } from "./held-blobs.ts";

/** What a node tells the leader about an upload: its owner and type, or why it can't be used. */
export type UploadFacts =
  { readonly owner: string; readonly blob: Omit<UploadedBlob, "sentBy"> } | { readonly refusal: Failure };

export interface UploadDependencies {
  readonly services: Pick<Services, "blobs">;
  /** The other nodes' files. Null for a single node. */
  readonly replicas: ReplicatedBlobs | null;
}

/**
 * The finished upload in `input`, stored on a majority of nodes. Refuses uploads that are incomplete or someone else's.
 */
export async function uploadedBlob(
  dependencies: UploadDependencies,
  actor: Actor,
  input: JsonObject,
): Promise<{ readonly blob: UploadedBlob; readonly lastByteAt: number }> {
  const upload = await dependencies.services.blobs.upload(String(input.uploadId));
  if (upload === null || upload.owner !== actorKey(actor)) throw noSuchUpload();
  const finished = upload.finished ?? (await finishIfWhole(dependencies, upload));
  if (finished === null)
    throw missingUpload(`This upload isn't finished. ${upload.bytesReceived} bytes have arrived so far.`);
  await dependencies.replicas?.ensure(finished);
  const { sha256, bytes, mediaType } = finished;
  const blob = { sha256, bytes, mediaType, fileName: upload.fileName, sentBy: upload.owner };
  return { blob, lastByteAt: upload.expiresAt - uploadLifetimeMs };
}

/** An upload as found by another node. The leader checks again that the actor sent it. */
export function foundBlob(facts: UploadFacts, actor: Actor): UploadedBlob {
  if ("refusal" in facts) throw refusalOf(facts.refusal);
  if (facts.owner !== actorKey(actor)) throw noSuchUpload();
  return { ...facts.blob, sentBy: facts.owner };
}

/** If the server crashed right after the last byte, the upload is complete but not finished. This finishes it. */
async function finishIfWhole(
  { services }: UploadDependencies,
  upload: Upload,
): Promise<FinishedUpload | null> {
  const isWhole = upload.bytesReceived === upload.bytesExpected;
  return isWhole ? (await services.blobs.finishUpload(upload.id)).finished : null;
}

/** The refusal for a file that hasn't arrived whole, on every transport. */
export function missingUpload(message: string, field = "uploadId"): Refusal {
  return new Refusal(uploadMissing, message, {
    kind: "invalid_input",
    problems: [{ field, message }],
  });
}

function noSuchUpload() {
  return missingUpload("You have no upload with this id. It may have expired. Upload the file again.");
}
