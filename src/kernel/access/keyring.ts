/**
 * The keys that seal tokens. They are in the store, so that every node has them, and encrypted with the school's master
 * key, which is kept outside the store and its backups. So a stolen database gives no access. Changing keys signs no
 * one out.
 *
 * The life of a key: stored → after `settleMs` it seals tokens, and the previous key is retired → a retired key still
 * opens its old tokens → when the last of them has expired, the key is deleted. The delay at the start gives every node
 * time to learn about a key before it sees tokens sealed with it.
 */

import { createHmac, createSecretKey } from "node:crypto";
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { deriveKey } from "#engines/encryption/keys.ts";
import { NotLeader } from "#engines/errors.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { integer, text } from "../declare/column.ts";
import type { LockedKey } from "../declare/services.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { gcmOpen, gcmSeal, ivBytes, keyBytes } from "./tokens-jwe.ts";

/** No token lives longer, so a key that was retired this long ago is useless. */
export const tokenLifetimeMsMax = 400 * dayMs;
/** How long a new key waits before it seals tokens. */
export const settleMs = 2 * minuteMs;
/** How old a node's list of keys can be before it reads them again. Well below `settleMs`. */
const staleMs = 30_000;
/** Tokens can name any key, so unknown ones are looked up at most this often. */
const unknownPauseMs = 1_000;
/** How long a node that isn't the leader waits for the school's first key, and how often it looks. */
const firstKeyMsMax = 10_000;
const firstKeyLookMs = 50;

export const masterKeyBytes = 32;

export const keyringTables = declareTables({
  kernel_keys: table({
    columns: {
      id: text,
      /** iv, ciphertext and tag in base64url. The key's id is the associated data. */
      locked: text,
      made_at: integer,
    },
    key: ["id"],
    personal: [],
  }),
});

type KeyringTables = RowsOf<typeof keyringTables>;
export type KernelKeysTable = KeyringTables["kernel_keys"];

/** The keys are encrypted with another master key, so no session or secret of this school can be opened. */
export class MasterKeyWrong extends Error {
  override readonly name = "MasterKeyWrong";
}

export interface TokenKey {
  readonly id: string;
  readonly bytes: Uint8Array;
}

export interface Keyring {
  /** The current key for sealing, and when it was chosen. Creates the first key if there is none. */
  sealingKey(): Promise<TokenKey & { readonly now: number }>;
  /** The key with this id, or null if it doesn't exist or was deleted. */
  openingKey(id: string): Promise<TokenKey | null>;
  /** See `TokenSealer.fingerprint`. */
  fingerprint(text: string): string;
  /** See `TokenSealer.secretFor`. */
  secretFor(purpose: string, id: string): Uint8Array;
  /** See `TokenSealer.newKey`. */
  newKey(now: number): LockedKey;
}

export interface KeyringOptions {
  readonly store: Pick<Store, "read" | "write">;
  /** 32 bytes, kept outside the store and its backups. */
  readonly masterKey: Uint8Array;
  readonly clock: Clock;
  readonly random: Random;
}

/** The keys in `store`. Nothing is read before the first token, so the tables can be created later. */
export function createKeyring(options: KeyringOptions): Keyring {
  const { store, masterKey, clock, random } = options;
  assert(masterKey.length === masterKeyBytes, `the master key has ${masterKeyBytes} bytes`);
  // The master key has three uses. Each gets its own derived key (RFC 5869), so that none weakens the others.
  const lockKey = lockKeyOf(masterKey);
  // A key object, because converting the bytes for every fingerprint takes six times as long as hashing.
  const fingerprintKey = createSecretKey(deriveKey(masterKey, "lyceum fingerprints 1"));

  const secretsKey = createSecretKey(deriveKey(masterKey, "lyceum lasting secrets 1"));

  let keys: readonly (TokenKey & { readonly madeAt: number })[] = [];
  let loadedAt = Number.NEGATIVE_INFINITY;
  let loading: Promise<void> | null = null;

  function load(): Promise<void> {
    // If many calls find the list outdated, they share one read.
    loading ??= readKeys().finally(() => {
      loading = null;
    });
    return loading;
  }

  async function readKeys(): Promise<void> {
    const { value: rows } = await store.read(allKeys);
    const known = new Map(keys.map((key) => [key.id, key]));
    keys = rows.map(
      (row) => known.get(row.id) ?? { id: row.id, bytes: unlock(lockKey, row), madeAt: row.made_at },
    );
    loadedAt = clock.monotonic();
  }

  async function makeFirstKey(): Promise<void> {
    const first = ring.newKey(clock.now());
    try {
      await store.write(({ database }) => addFirstKey(database, first, clock.now()));
    } catch (error) {
      if (!(error instanceof NotLeader)) throw error;
      await waitForFirstKey(error);
      return;
    }
    await load();
  }

  /** The leader creates the first key when it starts, and it arrives here by replication. */
  async function waitForFirstKey(why: NotLeader): Promise<void> {
    const giveUpAt = clock.monotonic() + firstKeyMsMax;
    for (;;) {
      await load();
      if (keys.length > 0) return;
      if (clock.monotonic() >= giveUpAt) throw why;
      await new Promise<void>((resolve) => void clock.after(firstKeyLookMs, resolve));
    }
  }

  const ring: Keyring = {
    async sealingKey() {
      if (clock.monotonic() - loadedAt >= staleMs) await load();
      if (keys.length === 0) await makeFirstKey();
      const now = clock.now();
      // The newest key that every node knows. Without one, the very first key.
      const key = keys.findLast(({ madeAt }) => madeAt + settleMs <= now) ?? keys[0];
      assert(key !== undefined, "there is a key after one was added");
      return { id: key.id, bytes: key.bytes, now };
    },

    async openingKey(id) {
      const find = () => keys.find((key) => key.id === id) ?? null;
      const found = find();
      // An empty list means a new school, or a node that has just joined. Its first key can arrive any moment.
      const isFresh = keys.length > 0 && clock.monotonic() - loadedAt < unknownPauseMs;
      if (found !== null || isFresh) return found;
      await load();
      return find();
    },

    fingerprint: (text) => createHmac("sha256", fingerprintKey).update(text).digest("base64url"),

    secretFor: (purpose, id) =>
      new Uint8Array(createHmac("sha256", secretsKey).update(`${purpose}\n${id}`).digest()),

    newKey(now) {
      const id = uuidv7(now, random);
      const iv = random.bytes(ivBytes);
      const { ciphertext, tag } = gcmSeal(lockKey, iv, Buffer.from(id), random.bytes(keyBytes));
      return { id, locked: Buffer.concat([iv, ciphertext, tag]).toString("base64url") };
    },
  };
  return ring;
}

/** Throws `MasterKeyWrong` if the school was created with another master key. A school without keys accepts any. */
export async function checkMasterKey(store: Pick<Store, "read">, masterKey: Uint8Array): Promise<void> {
  const lockKey = lockKeyOf(masterKey);
  for (const row of (await store.read(allKeys)).value) unlock(lockKey, row);
}

/**
 * Stores a new key as the newest one, even if the clock was set back, and returns when it takes effect. For
 * `identity.rotateKeys`, in its transaction.
 */
export async function addKey(database: Database, key: LockedKey, now: number): Promise<number> {
  const newest = (await allKeys(database)).at(-1);
  const madeAt = newest === undefined ? now : Math.max(now, newest.made_at + 1);
  await tablesOf<KeyringTables>(database)
    .insertInto("kernel_keys")
    .values({ id: key.id, locked: key.locked, made_at: madeAt })
    .execute();
  return madeAt + settleMs;
}

/** Deletes keys whose last token has expired. For the scheduled trimming. Returns how many were deleted. */
export async function dropOldKeys(database: Database, now: number): Promise<number> {
  const rows = await allKeys(database);
  const retiredBefore = now - tokenLifetimeMsMax - settleMs;
  // A key retires when the next one starts to seal.
  const newest = rows.findLast((row) => row.made_at + settleMs <= retiredBefore);
  const old = newest === undefined ? [] : rows.slice(0, rows.indexOf(newest));
  for (const { id } of old)
    await tablesOf<KeyringTables>(database).deleteFrom("kernel_keys").where("id", "=", id).execute();
  return old.length;
}

function allKeys(database: Database): Promise<KernelKeysTable[]> {
  return tablesOf<KeyringTables>(database)
    .selectFrom("kernel_keys")
    .selectAll()
    .orderBy("made_at")
    .orderBy("id")
    .execute();
}

/** Two nodes may both find no keys. The second key isn't needed. */
async function addFirstKey(database: Database, key: LockedKey, now: number): Promise<void> {
  const rows = await allKeys(database);
  if (rows.length === 0) await addKey(database, key, now);
}

function unlock(lockKey: Uint8Array, row: KernelKeysTable): Uint8Array {
  const bytes = Buffer.from(row.locked, "base64url");
  const iv = bytes.subarray(0, ivBytes);
  const ciphertext = bytes.subarray(ivBytes, ivBytes + keyBytes);
  const tag = bytes.subarray(ivBytes + keyBytes);
  const key = gcmOpen(lockKey, iv, Buffer.from(row.id), { ciphertext, tag });
  if (key === null)
    throw new MasterKeyWrong(
      "The master key doesn't match this data. Put back the master.key file that was created with it.",
    );
  return key;
}

function lockKeyOf(masterKey: Uint8Array): Uint8Array {
  return deriveKey(masterKey, "lyceum key ring 1");
}
