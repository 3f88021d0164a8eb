/**
 * JWE in compact form with direct encryption by AES-256-GCM (RFC 7516, RFC 7518 §4.5 and §5.3), with node:crypto. It
 * runs on every call, and jose takes several times as long. Tests open these tokens with jose, and the other way
 * around.
 */
import { createCipheriv, createDecipheriv, createSecretKey, type KeyObject } from "node:crypto";
import type { JsonObject } from "#base/json.ts";

export const keyBytes = 32;
export const ivBytes = 12;
const tagBytes = 16;
const partPattern = /^[A-Za-z0-9_-]+$/;

/** The result of GCM: the encrypted text, and a tag that reveals any change to it or to the associated data. */
export interface Sealed {
  readonly ciphertext: Buffer;
  readonly tag: Buffer;
}

/** Encrypts with AES-256-GCM. Never use an `iv` twice with the same key. */
export function gcmSeal(key: Uint8Array, iv: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): Sealed {
  const cipher = createCipheriv("aes-256-gcm", keyObject(key), iv, { authTagLength: tagBytes });
  cipher.setAAD(aad);
  const ciphertext = Buffer.concat([cipher.update(plaintext), cipher.final()]);
  return { ciphertext, tag: cipher.getAuthTag() };
}

/** Decrypts the result of `gcmSeal`, or returns null if anything was changed. */
export function gcmOpen(key: Uint8Array, iv: Uint8Array, aad: Uint8Array, sealed: Sealed): Buffer | null {
  // The cipher would accept a shorter tag, which is easier to forge.
  if (iv.length !== ivBytes || sealed.tag.length !== tagBytes) return null;
  const decipher = createDecipheriv("aes-256-gcm", keyObject(key), iv, { authTagLength: tagBytes });
  decipher.setAAD(aad);
  decipher.setAuthTag(sealed.tag);
  const text = decipher.update(sealed.ciphertext);
  try {
    return Buffer.concat([text, decipher.final()]);
  } catch {
    // final() only throws if the tag doesn't match.
    return null;
  }
}

/** The key and purpose of a token. Authenticated, but anyone can read it. */
export interface JweHeader {
  readonly kid: string;
  readonly typ: string;
}

/** Creates a token with `payload`. It has five parts. The second is empty because both sides already have the key. */
export function jweSeal(key: Uint8Array, header: JweHeader, payload: JsonObject, iv: Uint8Array): string {
  const protectedHeader = base64url(JSON.stringify({ alg: "dir", enc: "A256GCM", ...header }));
  const { ciphertext, tag } = gcmSeal(
    key,
    iv,
    Buffer.from(protectedHeader),
    Buffer.from(JSON.stringify(payload)),
  );
  return `${protectedHeader}..${base64url(iv)}.${base64url(ciphertext)}.${base64url(tag)}`;
}

/** The parts of a token. None of them is trusted yet. */
export interface JweParts {
  readonly header: JweHeader;
  readonly aad: Buffer;
  readonly iv: Buffer;
  readonly sealed: Sealed;
}

/** Splits a token into its parts, or returns null if it isn't this kind of JWE. */
export function jweParse(token: string): JweParts | null {
  const parts = token.split(".");
  const [protectedHeader, encryptedKey, iv, ciphertext, tag] = parts;
  if (parts.length !== 5 || encryptedKey !== "") return null;
  if (protectedHeader === undefined || iv === undefined || ciphertext === undefined || tag === undefined)
    return null;
  if (![protectedHeader, iv, ciphertext, tag].every((part) => partPattern.test(part))) return null;
  // Only accept the canonical encoding of the tag. Its last character has unused bits, so one token could otherwise have several
  // spellings, each with its own rate limit.
  if (Buffer.from(tag, "base64url").toString("base64url") !== tag) return null;
  const fields = parseObject(Buffer.from(protectedHeader, "base64url"));
  if (fields === null || fields.alg !== "dir" || fields.enc !== "A256GCM") return null;
  // Compression and critical extensions change the meaning of the rest. Lyceum uses neither.
  if ("zip" in fields || "crit" in fields) return null;
  const { kid, typ } = fields;
  if (typeof kid !== "string" || typeof typ !== "string") return null;
  return {
    header: { kid, typ },
    aad: Buffer.from(protectedHeader),
    iv: Buffer.from(iv, "base64url"),
    sealed: { ciphertext: Buffer.from(ciphertext, "base64url"), tag: Buffer.from(tag, "base64url") },
  };
}

/** The payload of a token that was created with `key`, or null if it was forged or changed. */
export function jweOpen(key: Uint8Array, parts: JweParts): JsonObject | null {
  const payload = gcmOpen(key, parts.iv, parts.aad, parts.sealed);
  return payload === null ? null : parseObject(payload);
}

function base64url(bytes: string | Uint8Array): string {
  return Buffer.from(bytes).toString("base64url");
}

function parseObject(bytes: Buffer): JsonObject | null {
  try {
    const value: unknown = JSON.parse(bytes.toString());
    return value !== null && typeof value === "object" && !Array.isArray(value)
      ? (value as JsonObject)
      : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

const keyObjects = new WeakMap<Uint8Array, KeyObject>();

/** With plain bytes as its key, a cipher takes several times as long to create. */
function keyObject(bytes: Uint8Array): KeyObject {
  const key = keyObjects.get(bytes) ?? createSecretKey(bytes);
  keyObjects.set(bytes, key);
  return key;
}
