/**
 * How messages travel through a broker. Other programs and schools may use the same one, so everything is encrypted and
 * authenticated (AES-256-GCM). Brokers limit the size of a message, so large ones are cut into frames.
 *
 * A frame is: the sender's id, its index, the number of frames, and a chunk of nonce + ciphertext + tag.
 */
import { createCipheriv, createDecipheriv, hkdfSync } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { Random } from "#base/random.ts";
import type { Envelope } from "./memory.ts";

/** A quarter of what NATS accepts by default. */
const chunkBytesMax = 256 * 1_024;
const senderBytes = 16;
const headerBytes = senderBytes + 4;
const nonceBytes = 12;
const tagBytes = 16;
const sendersMax = 1_000;
/** The memory limit for messages whose last frame hasn't arrived yet. */
const unfinishedBytesMax = 64 * 1_024 * 1_024;

export interface Frames {
  encode(envelopes: readonly Envelope[]): Buffer[];
  /** The messages that this frame completes. None if a frame was lost, or if they aren't from this school. */
  decode(frame: Uint8Array): readonly Envelope[];
}

export function createFrames(secret: Uint8Array, random: Random): Frames {
  const self = random.bytes(senderBytes);
  // Each process has its own key, so it can count its nonces.
  const keys = new LRUCache<string, Buffer>({
    max: sendersMax,
    memoMethod: (sender) => Buffer.from(hkdfSync("sha256", secret, sender, "lyceum bus frames 1", 32)),
  });
  const ownKey = keys.memo(Buffer.from(self).toString("hex"));
  const unfinished = new LRUCache<string, readonly Buffer[]>({
    max: sendersMax,
    maxSize: unfinishedBytesMax,
    sizeCalculation: (chunks) => chunks.reduce((bytes, chunk) => bytes + chunk.length, 1),
  });
  let sent = 0n;

  function encrypt(json: string): Buffer {
    const nonce = Buffer.alloc(nonceBytes);
    nonce.writeBigUInt64BE(++sent);
    const cipher = createCipheriv("aes-256-gcm", ownKey, nonce);
    return Buffer.concat([nonce, cipher.update(json, "utf8"), cipher.final(), cipher.getAuthTag()]);
  }

  function decrypt(sender: string, sealed: Buffer): readonly Envelope[] {
    try {
      const nonce = sealed.subarray(0, nonceBytes);
      const decipher = createDecipheriv("aes-256-gcm", keys.memo(sender), nonce, { authTagLength: tagBytes });
      decipher.setAuthTag(sealed.subarray(-tagBytes));
      const json = Buffer.concat([decipher.update(sealed.subarray(nonceBytes, -tagBytes)), decipher.final()]);
      return JSON.parse(json.toString()) as Envelope[];
    } catch {
      // Ignore what can't be decrypted or parsed, because anyone with access to the broker can send anything.
      return [];
    }
  }

  return {
    encode(envelopes) {
      const sealed = encrypt(JSON.stringify(envelopes));
      const count = Math.ceil(sealed.length / chunkBytesMax);
      return Array.from({ length: count }, (_, index) => {
        const header = Buffer.alloc(headerBytes);
        header.set(self);
        header.writeUInt16BE(index, senderBytes);
        header.writeUInt16BE(count, senderBytes + 2);
        return Buffer.concat([header, sealed.subarray(index * chunkBytesMax, (index + 1) * chunkBytesMax)]);
      });
    },
    decode(bytes) {
      if (bytes.length < headerBytes) return [];
      const frame = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      const sender = frame.toString("hex", 0, senderBytes);
      const [index, count] = [frame.readUInt16BE(senderBytes), frame.readUInt16BE(senderBytes + 2)];
      const earlier = index === 0 ? [] : (unfinished.get(sender) ?? []);
      unfinished.delete(sender);
      if (earlier.length !== index) return [];
      const chunks = [...earlier, frame.subarray(headerBytes)];
      if (chunks.length === count) return decrypt(sender, Buffer.concat(chunks));
      unfinished.set(sender, chunks);
      return [];
    },
  };
}
