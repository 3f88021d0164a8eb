/** Vectors that are the same in every process, and cost almost nothing to make. */
import { createHash } from "node:crypto";
import { cosine } from "#engines/embedder/port.ts";

export const dimensions = 384;
const countMax = 1_001_000;
const bytes = createHash("shake128", { outputLength: countMax + dimensions }).digest();
const noise = Float32Array.from(bytes, (byte) => byte - 127.5);

/** A vector of length 1 in a random direction. Each is a window into the same noise. */
export function generatedVector(number: number): Float32Array {
  const vector = noise.slice(number, number + dimensions);
  const length = Math.sqrt(cosine(vector, vector));
  for (let at = 0; at < dimensions; at++) vector[at] = (vector[at] ?? 0) / length;
  return vector;
}
