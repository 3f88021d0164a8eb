/**
 * A school's master keys, and the keys that are derived from them. A rotation adds a master key and never removes one.
 * Whatever is encrypted names its key, so reading it needs nothing but the master keys: no database, and no other node.
 */
import { hkdfSync } from "node:crypto";
import { Unavailable } from "#engines/errors.ts";

export const keyBytes = 32;
export const keyIdBytes = 8;

export interface Key {
  /** Names the master key that this key is derived from, in 16 hexadecimal digits. It isn't secret. */
  readonly id: string;
  readonly bytes: Uint8Array;
}

/** One key for each master key. */
export interface Keys {
  /** For the key that the school was created with. Null if there are no keys. */
  readonly first: Key | null;
  /** Oldest first. */
  all(): readonly Key[];
  find(id: string): Key | undefined;
}

/** Each use has its own derived keys (RFC 5869), so that a process can get one kind without the others. */
export interface MasterKeys {
  /** The master keys themselves. The first one also protects sessions, second factors and the cluster. */
  readonly master: Keys;
  /** For files and backups. */
  readonly files: Keys;
  /** For private texts in the database. */
  readonly texts: Keys;
}

/** Something is encrypted with a master key that this node doesn't have. The data itself is fine. */
export class KeyMissing extends Unavailable {
  readonly keyId: string;

  constructor(keyId: string) {
    super(`This server doesn't have the master key ${keyId}. Ask an admin to run lyceum doctor.`, {
      retryAfterMs: 30_000,
    });
    this.keyId = keyId;
  }
}

/** `read` returns the master keys, oldest first. It's called again for unknown ids, so a new key needs no restart. */
export function masterKeysFrom(read: () => readonly Uint8Array[]): MasterKeys {
  const keysOf = (keyOf: (master: Uint8Array) => Uint8Array): Keys => {
    const known = new Map<string, Key>();
    function all(): Key[] {
      for (const master of read()) {
        const id = keyIdOf(master);
        if (!known.has(id)) known.set(id, { id, bytes: keyOf(master) });
      }
      return [...known.values()];
    }
    return {
      first: all()[0] ?? null,
      all,
      find: (id) => known.get(id) ?? all().find((key) => key.id === id),
    };
  };
  return {
    master: keysOf((master) => master),
    files: keysOf((master) => deriveKey(master, "lyceum files 1")),
    texts: keysOf((master) => deriveKey(master, "lyceum texts 1")),
  };
}

/** These keys and no others. */
export function fixedKeys(keys: readonly Key[]): Keys {
  return { first: keys[0] ?? null, all: () => keys, find: (id) => keys.find((key) => key.id === id) };
}

/** Throws `KeyMissing` if there is no such key. */
export function requireKey(keys: Keys, id: string): Key {
  const key = keys.find(id);
  if (key === undefined) throw new KeyMissing(id);
  return key;
}

export function keyIdOf(masterKey: Uint8Array): string {
  return Buffer.from(deriveKey(masterKey, "lyceum key id 1")).toString("hex", 0, keyIdBytes);
}

/** A key for one use (HKDF, RFC 5869). */
export function deriveKey(masterKey: Uint8Array, use: string): Uint8Array {
  return new Uint8Array(hkdfSync("sha256", masterKey, new Uint8Array(0), use, keyBytes));
}
