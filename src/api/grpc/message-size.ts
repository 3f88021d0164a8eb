/** The maximum size of each method's messages, so that larger ones aren't parsed. */
import { present } from "#base/assert.ts";
import type { Registry } from "#kernel/run/registry.ts";
import type { WireMethod } from "./wire-model.ts";

/** Each message starts with one byte for flags and four for the length. */
export const headBytes = 5;
export const compressedFlag = 1;

/** 4 MiB of a file, which is the default limit of gRPC libraries, and some space for the rest. */
const uploadMessageBytesMax = 4 * 1024 * 1024 + 1024;

/** Input in proto is never larger than in JSON, so the operation's limits apply. */
export function messageBytesMaxOf(registry: Registry, { operation, shape }: WireMethod): number {
  if (shape === "upload") return uploadMessageBytesMax;
  return present(registry.byName(operation), operation).inputLimits.bytesMax;
}
