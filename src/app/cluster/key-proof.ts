/**
 * How nodes that were given the same master key recognize each other before they have certificates, without sending
 * the key.
 */
import { createHmac, timingSafeEqual } from "node:crypto";

const joinPrefix = "lyk1.";

export interface JoinClaim {
  /** The fingerprint of the authority that the answering node has shown. With it, a proof sent to an impostor is useless anywhere else. */
  readonly fingerprint: string;
  readonly name: string;
  readonly peerAddress: string;
}

/** What a new node sends instead of a join token's secret. */
export function joinProof(masterKey: Uint8Array, { fingerprint, name, peerAddress }: JoinClaim): string {
  return joinPrefix + sign(masterKey, ["join", fingerprint, name, peerAddress]);
}

/** Whether `secret` is meant as such a proof. It may still be wrong. */
export function looksLikeJoinProof(secret: string): boolean {
  return secret.startsWith(joinPrefix);
}

export function isJoinProof(secret: string, masterKey: Uint8Array, claim: JoinClaim): boolean {
  const [given, expected] = [Buffer.from(secret), Buffer.from(joinProof(masterKey, claim))];
  return given.length === expected.length && timingSafeEqual(given, expected);
}

/** What a node without data answers at its peer address while it waits for a cluster. */
export function waitingProof(masterKey: Uint8Array, peerAddress: string): string {
  return sign(masterKey, ["waiting", peerAddress]);
}

/** HMAC-SHA-256 (RFC 2104), in hexadecimal. */
function sign(masterKey: Uint8Array, fields: readonly string[]): string {
  return createHmac("sha256", masterKey)
    .update(JSON.stringify(["lyceum peers 1", ...fields]))
    .digest("hex");
}
