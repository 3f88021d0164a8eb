/**
 * Secrets that others have given us, such as API keys. They are encrypted with a key from the master key and the address
 * that they are for, so that changing the address doesn't send them somewhere else.
 */
import type { TokenSealer } from "../declare/services.ts";
import { ivBytes, jweOpen, jweParse, jweSeal } from "./tokens-jwe.ts";

/** Stored secrets only open for the same purpose and address. */
export interface SecretPlace {
  readonly purpose: string;
  readonly address: string;
}

/** The secret as it's stored. */
export function sealSecret(
  tokens: TokenSealer,
  { purpose, address, secret }: SecretPlace & { readonly secret: string },
  random: (count: number) => Uint8Array,
): string {
  const header = { kid: "master", typ: purpose };
  return jweSeal(tokens.secretFor(purpose, address), header, { key: secret }, random(ivBytes));
}

/** Null if there is none, or if it was sealed for another place or with another master key. */
export function openSecret(
  tokens: TokenSealer,
  { purpose, address }: SecretPlace,
  sealed: string | null,
): string | null {
  const token = sealed === null ? null : jweParse(sealed);
  const secret = token && jweOpen(tokens.secretFor(purpose, address), token)?.key;
  return typeof secret === "string" ? secret : null;
}
