/**
 * Counts the values in a message before it's parsed. Two bytes are enough for an empty message in a list, so a megabyte
 * can hold half a million, and parsing them would block the node for seconds.
 */
import { type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { Refusal } from "#kernel/declare/errors.ts";
import type { InputLimits } from "#kernel/run/input-limits.ts";

/** Refuses a message with more values or levels than `limits` allow. Leaves an unreadable one to the parser. */
export function requireFewValues(type: DescMessage, message: Uint8Array, limits: InputLimits): void {
  // Each value takes at least a byte.
  if (message.length <= limits.valuesMax) return;
  let values = 0;
  function count(known: DescMessage, bytes: Uint8Array, depth: number): void {
    if (depth > limits.depthMax)
      throw new Refusal("invalid_input", `The input can have at most ${limits.depthMax} levels.`);
    const reader = new BinaryReader(bytes);
    while (reader.pos < reader.len) {
      const [number, wireType] = reader.tag();
      const field = known.fields.find((each) => each.number === number);
      values++;
      if (wireType === WireType.Varint) reader.uint64();
      else if (wireType === WireType.Bit32) reader.fixed32();
      else if (wireType === WireType.Bit64) reader.fixed64();
      else if (wireType === WireType.LengthDelimited) {
        const content = reader.bytes();
        if (field?.message !== undefined) count(field.message, content, depth + 1);
        else if (field !== undefined) values += packedValues(field, content);
      }
      if (values > limits.valuesMax)
        throw new Refusal("too_large", `The input can have at most ${limits.valuesMax} values.`);
    }
  }
  try {
    count(type, message, 0);
  } catch (error) {
    if (error instanceof Refusal) throw error;
  }
}

/** How many numbers a packed list has (https://protobuf.dev/programming-guides/encoding/#packed). 0 for a text. */
function packedValues(field: DescField, bytes: Uint8Array): number {
  const isText = field.scalar === ScalarType.STRING || field.scalar === ScalarType.BYTES;
  if (field.fieldKind !== "list" || isText) return 0;
  if (field.scalar === ScalarType.DOUBLE) return bytes.length / 8;
  // Only the last byte of a varint is below 128.
  return bytes.reduce((sum, byte) => sum + Number(byte < 128), 0);
}
