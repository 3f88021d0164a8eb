/**
 * The format of an entry in a segment of the log, little endian, each frame padded to 8 bytes: u32 payload length, u32
 * crc32 of everything after it, u64 index, u64 term, u8 kind, u8 zero, u16 number of earlier frames in the same write,
 * u32 schema version, payload. A segment starts with a header of 64 bytes: "LYLG", u32 version, store id (16), u64
 * first index, u64 term of the entry before, u32 salt, u64 sequence (numbers segments in the order of their creation),
 * u32 flags (1: the log was started again here), zeros, u32 crc32.
 *
 * Every frame's crc starts from its segment's random salt, so that bytes that someone stored, or that another segment
 * left, never look like a frame of this one. It also starts from the frame's length, because the
 * padding would hide a different one.
 *
 * The place in the write distinguishes a torn write from damage. Sectors of one write reach the disk in any order, so a
 * later frame of the same write may be intact when an earlier one is not. But an intact frame of a later write proves
 * that all of the earlier write was durable.
 */
import { crc32 } from "node:zlib";
import { assert } from "#base/assert.ts";
import { type Entry, entryKinds } from "#raft/entry.ts";

export const frameHeaderBytes = 32;
export const segmentHeaderBytes = 64;
export const segmentVersion = 2;
/** Maximum number of frames in one write. */
export const writeEntriesMax = 0xffff;
const magic = 0x474c594c; // "LYLG" as a little-endian u32
const kindBase = 1; // so that a zeroed byte is not a valid kind

/** What the checksums of a file's frames start with. */
export interface FrameKey {
  readonly salt: number;
}

function checksum(frame: Buffer, payloadBytes: number, { salt }: FrameKey): number {
  return crc32(frame, (salt ^ payloadBytes) >>> 0);
}

/** The size of a frame with this payload. */
export function frameBytes(payloadBytes: number): number {
  return (frameHeaderBytes + payloadBytes + 7) & ~7;
}

/** The frames of entries that are written together. */
export function encodeFrames(entries: readonly Entry[], key: FrameKey): Buffer {
  assert(entries.length <= writeEntriesMax, "one write is within its limit");
  let bytes = 0;
  for (const { payload } of entries) bytes += frameBytes(payload.length);
  const frames = Buffer.allocUnsafe(bytes);
  let offset = 0;
  for (let place = 0; place < entries.length; place++) {
    offset = writeFrame(frames, offset, entries[place] as Entry, place, key);
  }
  return frames;
}

function writeFrame(frames: Buffer, offset: number, entry: Entry, place: number, key: FrameKey): number {
  const { payload } = entry;
  const end = offset + frameBytes(payload.length);
  frames.writeUInt32LE(payload.length, offset);
  writeCount(frames, entry.index, offset + 8);
  writeCount(frames, entry.term, offset + 16);
  frames.writeUInt16LE(kindBase + entryKinds.indexOf(entry.kind), offset + 24);
  frames.writeUInt16LE(place, offset + 26);
  frames.writeUInt32LE(entry.schemaVersion, offset + 28);
  frames.set(payload, offset + frameHeaderBytes);
  frames.fill(0, offset + frameHeaderBytes + payload.length, end);
  frames.writeUInt32LE(checksum(frames.subarray(offset + 8, end), payload.length, key), offset + 4);
  return end;
}

/** Reads the frame at `offset`. Null if there is no complete, intact frame. */
export function decodeFrame(segment: Buffer, offset: number, key: FrameKey): Entry | null {
  if (offset + frameHeaderBytes > segment.length) return null;
  const length = segment.readUInt32LE(offset);
  const end = offset + frameBytes(length);
  if (end > segment.length) return null;
  const kind = entryKinds[segment.readUInt8(offset + 24) - kindBase];
  if (kind === undefined || segment.readUInt8(offset + 25) !== 0) return null;
  if (segment.readUInt32LE(offset + 4) !== checksum(segment.subarray(offset + 8, end), length, key))
    return null;
  return {
    kind,
    index: readCount(segment, offset + 8),
    term: readCount(segment, offset + 16),
    schemaVersion: segment.readUInt32LE(offset + 28),
    payload: segment.subarray(offset + frameHeaderBytes, offset + frameHeaderBytes + length),
  };
}

/** How many frames of the same write come before the intact frame at `offset`. */
export function placeInWrite(segment: Buffer, offset: number): number {
  return segment.readUInt16LE(offset + 26);
}

/** The index that a frame at `offset` claims, unchecked. Lets a scan skip what can't fit. */
export function claimedIndex(segment: Buffer, offset: number): number {
  return offset + frameHeaderBytes <= segment.length ? readCount(segment, offset + 8) : 0;
}

export interface SegmentHeader extends FrameKey {
  readonly storeId: string;
  readonly firstIndex: number;
  readonly previousTerm: number;
  /** From its first entry on, a segment replaces every entry of segments with a smaller sequence. */
  readonly sequence: number;
  /** No earlier segment counts any longer, whatever its indices. */
  readonly isRestart: boolean;
}

const restartFlag = 1;

export function encodeSegmentHeader(header: SegmentHeader): Buffer {
  const bytes = Buffer.alloc(segmentHeaderBytes);
  bytes.writeUInt32LE(magic, 0);
  bytes.writeUInt32LE(segmentVersion, 4);
  bytes.write(header.storeId, 8, "hex");
  writeCount(bytes, header.firstIndex, 24);
  writeCount(bytes, header.previousTerm, 32);
  bytes.writeUInt32LE(header.salt, 40);
  writeCount(bytes, header.sequence, 44);
  bytes.writeUInt32LE(header.isRestart ? restartFlag : 0, 52);
  bytes.writeUInt32LE(crc32(bytes.subarray(0, 60)), 60);
  return bytes;
}

/** The header. Only the version if another Lyceum wrote it. Null if it is damaged. */
export function decodeSegmentHeader(bytes: Buffer): { version: number; header: SegmentHeader | null } | null {
  if (bytes.length < segmentHeaderBytes || bytes.readUInt32LE(0) !== magic) return null;
  if (bytes.readUInt32LE(60) !== crc32(bytes.subarray(0, 60))) return null;
  const version = bytes.readUInt32LE(4);
  if (version !== segmentVersion) return { version, header: null };
  return {
    version,
    header: {
      storeId: bytes.toString("hex", 8, 24),
      firstIndex: readCount(bytes, 24),
      previousTerm: readCount(bytes, 32),
      salt: bytes.readUInt32LE(40),
      sequence: readCount(bytes, 44),
      isRestart: (bytes.readUInt32LE(52) & restartFlag) !== 0,
    },
  };
}

/** Writes a whole number of up to 53 bits as a u64. */
export function writeCount(bytes: Buffer, count: number, offset: number): void {
  assert(Number.isSafeInteger(count) && count >= 0, `a count in the log is a safe integer, not ${count}`);
  bytes.writeUInt32LE(count % 0x1_0000_0000, offset);
  bytes.writeUInt32LE(Math.floor(count / 0x1_0000_0000), offset + 4);
}

/** Reads what `writeCount` wrote. */
export function readCount(bytes: Buffer, offset: number): number {
  return bytes.readUInt32LE(offset) + bytes.readUInt32LE(offset + 4) * 0x1_0000_0000;
}
