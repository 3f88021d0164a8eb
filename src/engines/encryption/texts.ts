/** A text, encrypted so that it still fits a text column: `lyceum:1:<key id>:<nonce, ciphertext and tag in base64url>`. */
import { decryptWithNonce, encryptWithNonce } from "./aead.ts";
import type { Key } from "./keys.ts";

const formatPrefix = "lyceum:1:";
const prefixPattern = new RegExp(`^${formatPrefix}([0-9a-f]{16}):`);

/** What every text under this key starts with. */
export function prefixFor(keyId: string): string {
  return `${formatPrefix}${keyId}:`;
}

/** The id of the text's key, or null if it isn't encrypted. */
export function keyIdOfText(stored: string): string | null {
  return prefixPattern.exec(stored)?.[1] ?? null;
}

/** The result only decrypts for the same `place`, so it can't be copied into someone else's row. */
export function encryptText(key: Key, place: string, text: string): string {
  const encrypted = encryptWithNonce(key.bytes, Buffer.from(text), Buffer.from(place));
  return prefixFor(key.id) + encrypted.toString("base64url");
}

/** Null if it was changed, or is from another place. */
export function decryptText(key: Key, place: string, stored: string): string | null {
  const encrypted = Buffer.from(stored.slice(prefixFor(key.id).length), "base64url");
  return decryptWithNonce(key.bytes, encrypted, Buffer.from(place))?.toString() ?? null;
}
