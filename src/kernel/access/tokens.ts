/**
 * Tokens contain small facts that only this school can create and read. Sessions, invitations and others use them, each
 * with its own purpose, so that none can be used as another.
 */
import { LRUCache } from "lru-cache";
import { assert } from "#base/assert.ts";
import { upToEntries } from "#base/cache-size.ts";
import type { JsonObject } from "#base/json.ts";
import type { Random } from "#base/random.ts";
import type { TokenSealer } from "../declare/services.ts";
import { type Keyring, tokenLifetimeMsMax } from "./keyring.ts";
import { ivBytes, jweOpen, jweParse, jweSeal } from "./tokens-jwe.ts";

/** Longer text isn't checked. The longest token has well under a thousand characters. */
const tokenLengthMax = 2_048;
const openedMax = 10_000;

interface Opened {
  readonly purpose: string;
  readonly claims: JsonObject;
  readonly expiresAt: number;
}

/**
 * Creates the sealer. It remembers up to 10,000 opened tokens, because the same token comes with every call. Only their
 * expiry is checked again. Whether a session is still valid is decided by its row in the store.
 *
 * Initialization vectors are random, which is safe for 2³² tokens per key (NIST SP 800-38D §8.3): more than a year at a
 * hundred per second.
 */
export function createTokenSealer({
  keyring,
  random,
}: {
  readonly keyring: Keyring;
  readonly random: Random;
}): TokenSealer {
  const opened = new LRUCache<string, Opened>(upToEntries(openedMax));

  async function decrypt(token: string): Promise<Opened | null> {
    if (token.length > tokenLengthMax) return null;
    const parts = jweParse(token);
    if (parts === null) return null;
    const key = await keyring.openingKey(parts.header.kid);
    if (key === null) return null;
    const payload = jweOpen(key.bytes, parts);
    if (payload === null) return null;
    const { exp, ...claims } = payload;
    if (typeof exp !== "number") return null;
    return { purpose: parts.header.typ, claims, expiresAt: Math.round(exp * 1000) };
  }

  return {
    async seal(purpose, claims, expiresAt) {
      assert(!("exp" in claims), "the expiry is given next to the claims");
      const key = await keyring.sealingKey();
      assert(
        expiresAt - key.now <= tokenLifetimeMsMax,
        "a token may not outlive the time for which a retired key is kept",
      );
      // `exp` is in seconds (RFC 7519 §2) and can have a fraction.
      const payload = { ...claims, exp: expiresAt / 1000 };
      return jweSeal(key.bytes, { kid: key.id, typ: purpose }, payload, random.bytes(ivBytes));
    },

    async open(purpose, token, now) {
      const known = opened.get(token);
      const found = known ?? (await decrypt(token));
      if (found === null || found.purpose !== purpose || found.expiresAt <= now) return null;
      if (known === undefined) opened.set(token, found);
      return found.claims;
    },

    async prepare() {
      await keyring.sealingKey();
    },

    fingerprint: keyring.fingerprint,
    secretFor: keyring.secretFor,
    newKey: keyring.newKey,
  };
}
