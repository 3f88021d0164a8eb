/**
 * Passwords, hashed with argon2id and stored as PHC strings, which contain their parameters. So we can use stronger
 * ones, while old hashes still work and are replaced at the next sign-in.
 */

import crypto from "node:crypto";
import { promisify } from "node:util";
import { currentCaller } from "#engines/caller.ts";
import { createLimiter } from "#engines/limiter.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { translatable } from "#shared/languages.ts";
import { passwordLengthMin } from "../schema.ts";
import { commonPasswords } from "./common-passwords.ts";

/** OWASP's first choice for argon2id: 19 MiB, two passes, one lane. Takes about 25 ms. */
const current = { memoryKib: 19_456, passes: 2, lanes: 1 };
const saltBytes = 16;
const hashBytes = 32;
/** A hash that needs more than this is damaged and not ours. */
const memoryKibMax = 1_048_576;
const passesMax = 64;
const lanesMax = 16;

/** Node uses the same few threads for hashing and reading files. This keeps one of them free. */
const hashing = createLimiter({
  // One caller, such as a whole school behind one IP address, can use two of these slots.
  atOnceMax: 3,
  waitingMax: 512,
  // A caller's newest request goes first, so that no one waits behind guesses that piled up from the same IP address. We can't
  // tell a first sign-in from a guess before hashing, without revealing which accounts exist.
  newestFirst: true,
  busy: "Too many people are signing in right now. Try again in a moment.",
});

/**
 * Stored for people who have joined but only sign in elsewhere. No password has this hash of zeros, and checking it
 * takes as long as any other.
 */
export const noPassword = `$argon2id$v=19$m=19456,t=2,p=1$${"A".repeat(22)}$${"A".repeat(43)}`;

interface Phc {
  readonly memoryKib: number;
  readonly passes: number;
  readonly lanes: number;
  readonly salt: Buffer;
  readonly hash: Buffer;
}

/** The PHC string of `password`, with a new salt from `random`. */
export async function hashPassword(password: string, random: (count: number) => Uint8Array): Promise<string> {
  const salt = Buffer.from(random(saltBytes));
  const hash = await derive(password, { ...current, salt, hash: Buffer.alloc(hashBytes) });
  const { memoryKib, passes, lanes } = current;
  return `$argon2id$v=19$m=${memoryKib},t=${passes},p=${lanes}$${unpadded(salt)}$${unpadded(hash)}`;
}

/**
 * Whether `password` matches `stored`. For null (no password or no account) it does the same work and returns false, so
 * that the time doesn't reveal which accounts exist.
 */
export async function verifyPassword(password: string, stored: string | null): Promise<boolean> {
  const phc =
    stored === null
      ? { ...current, salt: Buffer.alloc(saltBytes), hash: Buffer.alloc(hashBytes) }
      : parsePhc(stored);
  const hash = await derive(password, phc);
  return crypto.timingSafeEqual(hash, phc.hash) && stored !== null;
}

/** Whether `stored` has other parameters than today's. */
export function isOutdated(stored: string): boolean {
  const { memoryKib, passes, lanes } = parsePhc(stored);
  return memoryKib !== current.memoryKib || passes !== current.passes || lanes !== current.lanes;
}

/**
 * Refuses passwords that are easy to guess, following NIST SP 800-63B §3.1.1. Length counts, without rules about kinds
 * of characters, but the most common passwords and the account's own address aren't allowed.
 */
export function requireStrong(password: string, email: string): void {
  const folded = password.normalize("NFKC").toLowerCase();
  const [mailbox] = email.split("@");
  const weakness =
    [...password].length < passwordLengthMin
      ? translatable(`has fewer than ${passwordLengthMin} characters`)
      : commonPasswords.has(folded) || new Set(folded).size <= 2
        ? translatable("is too common")
        : folded === email || folded === mailbox
          ? translatable("is your email address")
          : null;
  if (weakness !== null)
    throw new Refusal(
      "weak_password",
      `This password ${weakness}. Choose a longer one, such as four unrelated words.`,
      { kind: "invalid_input" },
    );
}

function derive(password: string, phc: Phc): Promise<Buffer> {
  return hashing.take(currentCaller(), () =>
    promisify(crypto.argon2)("argon2id", {
      // The same password typed on two keyboards can have different code points (NIST SP 800-63B §3.1.1.2).
      message: password.normalize("NFKC"),
      nonce: phc.salt,
      parallelism: phc.lanes,
      tagLength: phc.hash.length,
      memory: phc.memoryKib,
      passes: phc.passes,
    }),
  );
}

function parsePhc(text: string): Phc {
  const match = /^\$argon2id\$v=19\$m=(\d+),t=(\d+),p=(\d+)\$([A-Za-z0-9+/]+)\$([A-Za-z0-9+/]+)$/.exec(text);
  if (match === null) throw new Error("A stored password hash is not an argon2id PHC string.");
  const [, memory, passes, lanes, salt = "", hash = ""] = match;
  const phc = {
    memoryKib: Number(memory),
    passes: Number(passes),
    lanes: Number(lanes),
    salt: Buffer.from(salt, "base64"),
    hash: Buffer.from(hash, "base64"),
  };
  if (phc.memoryKib > memoryKibMax || phc.passes > passesMax || phc.lanes > lanesMax || phc.hash.length < 16)
    throw new Error("A stored password hash has parameters outside the allowed range.");
  return phc;
}

function unpadded(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64").replaceAll("=", "");
}
