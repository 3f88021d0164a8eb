/**
 * A call is a POST to the method's name. Its body is the order as JSON, the submission and the autograder's source, one after
 * the other. The reply has spaces until the run has ended, and then `{"value": …}` or `{"problem": "…"}`.
 */
import type { Readable } from "node:stream";
import { Unavailable } from "../../errors.ts";

/** The header with the lengths of the three parts. The source is left out unless the runner has asked for it. */
export const partsHeader = "lyceum-parts";
/** The header with the tag of the person whose share of the runner the call uses. */
export const callerHeader = "lyceum-caller";
/** Archives are larger than their files: 100 MB for a submission, and 200 MB for an autograder. */
export const partBytesMax = [64e6, 128e6, 228e6] as const;
export const replyBytesMax = 128e6;

/** The status with which the runner asks to repeat the call with the source. */
export const sourceMissing = 412;

export const heartbeatMs = 5_000;

/** Throws `Unavailable` if it's longer. */
export async function readAtMost(stream: Readable, bytesMax: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw new Unavailable("The message is too large.");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
