/** Writes the header of a GGUF file. The format: https://github.com/ggml-org/ggml/blob/master/docs/gguf.md */

/** A tensor of 32-bit floats. */
export interface Tensor {
  readonly name: string;
  /** Columns first. */
  readonly dimensions: readonly number[];
}

const version = 3;
const alignment = 32;
const types = { uint8: 0, uint32: 4, int32: 5, float32: 6, boolean: 7, string: 8, array: 9 };
const floatTensor = 0;

const u32 = (value: number) => Buffer.from(Uint32Array.of(value).buffer);
const u64 = (value: number) => Buffer.from(BigUint64Array.of(BigInt(value)).buffer);
const typed = (type: number, ...parts: Uint8Array[]) => Buffer.concat([u32(type), ...parts]);
const list = (type: number, length: number, items: Uint8Array) =>
  typed(types.array, u32(type), u64(length), items);

/** Encodes each string as its length followed by its bytes. All share one buffer, because a vocabulary has too many strings for one each. */
function strings(texts: readonly string[]): Buffer {
  const bytes = Buffer.alloc(texts.reduce((sum, text) => sum + 8 + Buffer.byteLength(text), 0));
  let at = 0;
  for (const text of texts) {
    const length = bytes.write(text, at + 8);
    bytes.writeUInt32LE(length, at);
    at += 8 + length;
  }
  return bytes;
}

/** Encodes a value of the metadata. */
export const gguf = {
  text: (value: string) => typed(types.string, strings([value])),
  count: (value: number) => typed(types.uint32, u32(value)),
  float: (value: number) => typed(types.float32, Buffer.from(Float32Array.of(value).buffer)),
  flag: (value: boolean) => typed(types.boolean, Buffer.of(Number(value))),
  bytes: (values: Uint8Array) => list(types.uint8, values.length, values),
  texts: (values: readonly string[]) => list(types.string, values.length, strings(values)),
  integers: (values: readonly number[]) =>
    list(types.int32, values.length, Buffer.from(Int32Array.from(values).buffer)),
  floats: (values: readonly number[]) =>
    list(types.float32, values.length, Buffer.from(Float32Array.from(values).buffer)),
};

/** The size of a tensor's data. */
export function tensorBytes({ dimensions }: Tensor): number {
  return dimensions.reduce((product, each) => product * each, Float32Array.BYTES_PER_ELEMENT);
}

/** The zeros that follow a header or a tensor of this size. */
export function paddingAfter(bytes: number): Buffer {
  return Buffer.alloc(-bytes & (alignment - 1));
}

/** Everything before the data of the tensors, which must follow in this order. */
export function ggufHeader(metadata: Readonly<Record<string, Buffer>>, tensors: readonly Tensor[]): Buffer {
  const entries = Object.entries(metadata);
  const parts: Buffer[] = [Buffer.from("GGUF"), u32(version), u64(tensors.length), u64(entries.length)];
  for (const [name, value] of entries) parts.push(strings([name]), value);
  let offset = 0;
  for (const tensor of tensors) {
    const { name, dimensions } = tensor;
    parts.push(
      strings([name]),
      u32(dimensions.length),
      ...dimensions.map(u64),
      u32(floatTensor),
      u64(offset),
    );
    offset += tensorBytes(tensor);
    offset += paddingAfter(offset).length;
  }
  const header = Buffer.concat(parts);
  return Buffer.concat([header, paddingAfter(header.length)]);
}
