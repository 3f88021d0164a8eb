/** API keys are encrypted with a key from the master key and the server's address, so they only open for that address. */
import { ivBytes, jweOpen, jweParse, jweSeal } from "#kernel/access/tokens-jwe.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";

const purpose = "model-key";

/** The key as it's stored. */
export function sealKey(
  tokens: TokenSealer,
  { url, key }: { url: string; key: string },
  random: (count: number) => Uint8Array,
): string {
  return jweSeal(tokens.secretFor(purpose, url), { kid: "master", typ: purpose }, { key }, random(ivBytes));
}

/** Null if there is no key, or if it was sealed for another address or with another master key. */
export function openKey(tokens: TokenSealer, url: string, sealed: string | null): string | null {
  const parts = sealed === null ? null : jweParse(sealed);
  const key = parts && jweOpen(tokens.secretFor(purpose, url), parts)?.key;
  return typeof key === "string" ? key : null;
}
