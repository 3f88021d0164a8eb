/**
 * The one-time token that lets a machine into a cluster: where to ask, whom to expect (the fingerprint of the
 * authority), and a secret. The cluster only stores the secret's hash.
 */
import { createHash } from "node:crypto";
import type { Random } from "#base/random.ts";

const prefix = "lyj1.";
const secretBytes = 32;

export interface JoinToken {
  /** `host:port` of peer ports, tried in this order. */
  readonly addresses: readonly string[];
  /** SHA-256 of the authority's certificate, hexadecimal. */
  readonly fingerprint: string;
  /** Only sent to the cluster once its authority has been checked. */
  readonly secret: string;
}

/** The text is not a valid token. The message says what to do. */
export class JoinTokenInvalid extends Error {
  override readonly name = "JoinTokenInvalid";
}

export function newJoinSecret(random: Random): string {
  return Buffer.from(random.bytes(secretBytes)).toString("base64url");
}

/** What the cluster stores of a secret. It is long and random, so a plain hash is enough. */
export function hashJoinSecret(secret: string): string {
  return createHash("sha256").update(secret).digest("hex");
}

export function encodeJoinToken(token: JoinToken): string {
  return prefix + Buffer.from(JSON.stringify(token)).toString("base64url");
}

export function parseJoinToken(text: string): JoinToken {
  const trimmed = text.trim();
  if (!trimmed.startsWith(prefix))
    throw new JoinTokenInvalid(
      `a join token starts with "${prefix}"; create one on a node of the cluster with: lyceum cluster token`,
    );
  try {
    const { addresses, fingerprint, secret } = JSON.parse(
      Buffer.from(trimmed.slice(prefix.length), "base64url").toString(),
    ) as Record<string, unknown>;
    if (
      Array.isArray(addresses) &&
      addresses.length > 0 &&
      addresses.every((address) => typeof address === "string") &&
      typeof fingerprint === "string" &&
      /^[0-9a-f]{64}$/.test(fingerprint) &&
      typeof secret === "string" &&
      secret.length > 0
    )
      return { addresses, fingerprint, secret };
  } catch {
    // Reported below: an incomplete token is not JSON.
  }
  throw new JoinTokenInvalid("this join token is incomplete or changed: copy all of it");
}
