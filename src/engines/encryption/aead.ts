/** AES-256-GCM (NIST SP 800-38D), with the tag after the ciphertext. */
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";

export const nonceBytes = 12;
export const tagBytes = 16;

const cipherName = "aes-256-gcm";
const options = { authTagLength: tagBytes };

/** `context` isn't stored, but must be the same to decrypt. Never use a nonce twice with the same key. */
export function encrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  plaintext: Uint8Array,
  context?: Uint8Array,
): Buffer {
  const cipher = createCipheriv(cipherName, key, nonce, options);
  if (context !== undefined) cipher.setAAD(context);
  return Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]);
}

/** Null if the key is wrong or anything was changed. */
export function decrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  encrypted: Uint8Array,
  context?: Uint8Array,
): Buffer | null {
  if (encrypted.length < tagBytes) return null;
  const decipher = createDecipheriv(cipherName, key, nonce, options);
  if (context !== undefined) decipher.setAAD(context);
  decipher.setAuthTag(encrypted.subarray(-tagBytes));
  const plaintext = decipher.update(encrypted.subarray(0, -tagBytes));
  try {
    decipher.final();
    return plaintext;
  } catch {
    // final() only throws if the tag doesn't match.
    return null;
  }
}

/**
 * Encrypts with a random nonce, and puts it first. That is safe for 2³² messages per key (§8.3). The nonce never comes
 * from our `Random`, which can be seeded.
 */
export function encryptWithNonce(key: Uint8Array, plaintext: Uint8Array, context: Uint8Array): Buffer {
  const nonce = randomBytes(nonceBytes);
  return Buffer.concat([nonce, encrypt(key, nonce, plaintext, context)]);
}

export function decryptWithNonce(key: Uint8Array, encrypted: Uint8Array, context: Uint8Array): Buffer | null {
  if (encrypted.length < nonceBytes) return null;
  return decrypt(key, encrypted.subarray(0, nonceBytes), encrypted.subarray(nonceBytes), context);
}
