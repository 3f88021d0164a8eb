/**
 * Pairing codes: short enough to read out over the phone. A code is derived from an id and the master key. The store
 * only has a keyed hash to find it.
 */
import type { TokenSealer } from "#kernel/declare/services.ts";

/** 32 characters, without 0 and O, 1 and I, which look alike. */
const alphabet = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
const codeLength = 10;
const secretIdBytes = 18;

type Sealer = Pick<TokenSealer, "fingerprint" | "secretFor">;

/** The secret and hash of a new code. */
export function newPairingCode(
  tokens: Sealer,
  random: (count: number) => Uint8Array,
): { readonly secretId: string; readonly codeHash: string } {
  const secretId = Buffer.from(random(secretIdBytes)).toString("base64url");
  return { secretId, codeHash: pairingCodeHash(tokens, pairingCodeOf(tokens, secretId)) };
}

/** A code as people see it: `ABCDE-23456`. */
export function pairingCodeOf(tokens: Pick<Sealer, "secretFor">, secretId: string): string {
  const bytes = tokens.secretFor("pairing code", secretId).subarray(0, codeLength);
  // 32 characters use five bits of each byte, so all are equally likely.
  const text = Array.from(bytes, (byte) => alphabet[byte % alphabet.length]).join("");
  return `${text.slice(0, codeLength / 2)}-${text.slice(codeLength / 2)}`;
}

/** The hash to find a typed code. Ignores case, spaces and hyphens. */
export function pairingCodeHash(tokens: Pick<Sealer, "fingerprint">, typed: string): string {
  const plain = typed.toUpperCase().replaceAll(/[^A-Z0-9]/g, "");
  return tokens.fingerprint(`pairing code ${plain}`);
}
