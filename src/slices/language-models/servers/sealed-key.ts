/** Encrypts API keys so that each can only be decrypted for the URL of its own server. */
import { openSecret, sealSecret } from "#kernel/access/stored-secrets.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";

const purpose = "model-key";

/** The key as it's stored. */
export function sealKey(
  tokens: TokenSealer,
  { url, key }: { url: string; key: string },
  random: (count: number) => Uint8Array,
): string {
  return sealSecret(tokens, { purpose, address: url, secret: key }, random);
}

/** Null if there is no key, or if it was sealed for another address or with another master key. */
export function openKey(tokens: TokenSealer, url: string, sealed: string | null): string | null {
  return openSecret(tokens, { purpose, address: url }, sealed);
}
