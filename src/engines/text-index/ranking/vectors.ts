/** Vectors as 8-bit integers with one scale each: a quarter of the size, with the same ranking. */

export const scaleBytes = 4;
/** The numbers that the processor takes in one instruction. Vectors are padded with zeros. */
export const lanes = 16;

export const paddedLength = (vector: Float32Array) => Math.ceil(vector.length / lanes) * lanes;

/** The size of the largest number. Never 0, so that one can divide by it. */
export function largestOf(vector: Float32Array): number {
  let largest = 1e-9;
  for (let at = 0; at < vector.length; at++) largest = Math.max(largest, Math.abs(vector[at] ?? 0));
  return largest;
}

/** The stored form of a vector: its scale, then one byte for each number. */
export function packVector(vector: Float32Array): Uint8Array {
  const packed = new Int8Array(scaleBytes + paddedLength(vector));
  const scale = largestOf(vector) / 127;
  new DataView(packed.buffer).setFloat32(0, scale, true);
  for (let at = 0; at < vector.length; at++)
    packed[scaleBytes + at] = Math.floor((vector[at] ?? 0) / scale + 0.5);
  return new Uint8Array(packed.buffer);
}

export function unpackVector({ buffer, byteOffset, length }: Uint8Array): Float32Array {
  const scale = new DataView(buffer).getFloat32(byteOffset, true);
  return Float32Array.from(
    new Int8Array(buffer, byteOffset + scaleBytes, length - scaleBytes),
    (step) => step * scale,
  );
}

/** Packed vectors, one after the other. The cosine of a missing one will be NaN. Empty if all are missing. */
export function joinVectors(vectors: readonly (Uint8Array | null)[]): Uint8Array {
  const bytes = vectors.find((vector) => vector !== null)?.length ?? 0;
  // Four 0xff bytes are NaN as a float, so each missing vector gets NaN as its scale.
  const joined = new Uint8Array(vectors.length * bytes).fill(0xff);
  for (const [row, vector] of vectors.entries())
    if (vector?.length === bytes) joined.set(vector, row * bytes);
  return joined;
}
