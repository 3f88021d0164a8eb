/** UUID version 7 (RFC 9562 §5.7), so that new rows are at the end of an index. */
import type { Random } from "./random.ts";

export const uuidPattern = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;

const counterMax = 0xfff;

/** A UUIDv7 from `nowMs` (48 bits), a counter (12 bits) and 62 random bits, in lower case with hyphens. */
export function uuidv7(nowMs: number, random: Random, counter?: number): string {
  const bytes = new Uint8Array(16);
  bytes.set(random.bytes(10), 6);
  let time = nowMs;
  for (let index = 5; index >= 0; index--) {
    bytes[index] = time % 256;
    time = Math.floor(time / 256);
  }
  if (counter !== undefined) {
    bytes[6] = counter >> 8;
    bytes[7] = counter & 0xff;
  }
  bytes[6] = 0x70 | ((bytes[6] ?? 0) & 0x0f);
  bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f);
  return hyphenated(bytes);
}

/** A UUIDv4 (RFC 9562 §5.4) from 16 random bytes, for ids that must not reveal their time. */
export function uuidv4(bytes: Uint8Array): string {
  const marked = Uint8Array.from(bytes);
  marked[6] = 0x40 | ((marked[6] ?? 0) & 0x0f);
  marked[8] = 0x80 | ((marked[8] ?? 0) & 0x3f);
  return hyphenated(marked);
}

function hyphenated(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

/**
 * Creates ids that sort in the order of creation, even within a millisecond or when the clock is set back (RFC 9562
 * §6.2, method 1).
 */
export function createIdSource(random: Random): (nowMs: number) => string {
  let last = 0;
  let counter = 0;
  return (nowMs) => {
    if (nowMs > last) {
      last = nowMs;
      counter = 0;
    } else if (++counter > counterMax) {
      last++;
      counter = 0;
    }
    return uuidv7(last, random, counter);
  };
}

/** When a UUIDv7 was made, in milliseconds UTC (RFC 9562 §5.7). */
export function timeOfId(id: string): number {
  return Number.parseInt(id.slice(0, 13).replace("-", ""), 16);
}
