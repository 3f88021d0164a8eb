/**
 * The header of an encrypted file. Each file has its own random key, which is wrapped by a master key (envelope
 * encryption), so a rotation only changes the header.
 *
 *     "LYCENC01" · name (32 bytes) · slot · slot          slot: key id (8) · wrapped file key (60) · CRC-32 (4)
 *
 * Both slots normally hold the same. A rotation replaces one at a time, as LUKS does, so a crash always leaves a good
 * one. The checksum tells a damaged slot from one whose master key is missing.
 */
import { randomBytes } from "node:crypto";
import { crc32 } from "node:zlib";
import { decryptWithNonce, encryptWithNonce, nonceBytes, tagBytes } from "./aead.ts";
import { type Key, KeyMissing, type Keys, keyBytes, keyIdBytes } from "./keys.ts";

const magic = Buffer.from("LYCENC01");
const nameBytes = 32;
const checksumBytes = 4;
const slotsStart = magic.length + nameBytes;
const slotBytes = keyIdBytes + nonceBytes + keyBytes + tagBytes + checksumBytes;
const slotStarts = [slotsStart, slotsStart + slotBytes];

export const headerBytes = slotsStart + 2 * slotBytes;

/** An encrypted file was changed or cut off. */
export class CiphertextDamaged extends Error {
  override readonly name = "CiphertextDamaged";
}

/** `name` is 64 hexadecimal digits, such as the SHA-256 of the contents. The header only opens under that name. */
export function newHeader(key: Key, name: string): { readonly header: Buffer; readonly fileKey: Uint8Array } {
  const fileKey = randomBytes(keyBytes);
  const start = startFor(name);
  const slot = slotFor(key, fileKey, start);
  return { header: Buffer.concat([start, slot, slot]), fileKey };
}

/**
 * Whether a file that begins with `head` is encrypted. The name decides, not the magic bytes: anyone can upload a file
 * that starts with those, but no file can contain its own hash. Half of the name is enough, so that a changed byte
 * can't make an encrypted file pass as a plain one.
 */
export function isEncrypted(head: Buffer, name: string): boolean {
  const found = head.toString("hex", magic.length, slotsStart);
  return found.startsWith(name.slice(0, nameBytes)) || found.endsWith(name.slice(nameBytes));
}

/** The name in a header, or null if it isn't one. For files whose name isn't known. */
export function nameIn(head: Buffer): string | null {
  return head.subarray(0, magic.length).equals(magic) ? head.toString("hex", magic.length, slotsStart) : null;
}

/** Whether the file is encrypted, and only this master key opens it. */
export function isWrappedBy(head: Buffer, name: string, keyId: string): boolean {
  return isEncrypted(head, name) && slotStarts.every((position) => keyIdAt(head, position) === keyId);
}

/** The writes that put the file under another master key. Each must be durable before the next one begins. */
export function rewrap(
  header: Buffer,
  name: string,
  { keys, key }: { readonly keys: Keys; readonly key: Key },
): { readonly position: number; readonly bytes: Buffer }[] {
  const { fileKey, position: goodSlot } = openHeader(header, name, keys);
  const bytes = slotFor(key, fileKey, startFor(name));
  // The slot that is known to be good goes last.
  return [...slotStarts.filter((each) => each !== goodSlot), goodSlot].map((position) => ({
    position,
    bytes,
  }));
}

/** The file's own key, the key that wraps it, and where that slot is. Throws `KeyMissing` or `CiphertextDamaged`. */
export function openHeader(
  header: Buffer,
  name: string,
  keys: Keys,
): { readonly fileKey: Uint8Array; readonly key: Key; readonly position: number } {
  const start = startFor(name);
  if (!header.subarray(0, slotsStart).equals(start)) throw new CiphertextDamaged();
  let missingId: string | null = null;
  for (const position of slotStarts) {
    const id = keyIdAt(header, position);
    const key = id === null ? undefined : keys.find(id);
    if (key === undefined) {
      missingId ??= id;
      continue;
    }
    const wrapped = header.subarray(position + keyIdBytes, position + slotBytes - checksumBytes);
    const fileKey = decryptWithNonce(key.bytes, wrapped, start);
    if (fileKey !== null) return { fileKey, key, position };
  }
  throw missingId === null ? new CiphertextDamaged() : new KeyMissing(missingId);
}

/** Null if the slot is damaged. */
function keyIdAt(header: Buffer, position: number): string | null {
  const end = position + slotBytes - checksumBytes;
  if (header.length < headerBytes || crc32(header.subarray(position, end)) !== header.readUInt32BE(end))
    return null;
  return header.toString("hex", position, position + keyIdBytes);
}

function startFor(name: string): Buffer {
  return Buffer.concat([magic, Buffer.from(name, "hex")]);
}

function slotFor(key: Key, fileKey: Uint8Array, start: Buffer): Buffer {
  const slot = Buffer.concat([Buffer.from(key.id, "hex"), encryptWithNonce(key.bytes, fileKey, start)]);
  const checksum = Buffer.alloc(checksumBytes);
  checksum.writeUInt32BE(crc32(slot));
  return Buffer.concat([slot, checksum]);
}
