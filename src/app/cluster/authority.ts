/**
 * The key of the cluster's certificate authority, which adds nodes. It's in the store, so that every leader has it, and
 * encrypted with the master key, so that a copy of the database is useless.
 */

import { hkdfSync } from "node:crypto";
import type { Random } from "#base/random.ts";
import type { Keys } from "#engines/encryption/keys.ts";
import {
  type Authority,
  fingerprintOf,
  issueNodeCertificate,
  keyHashOf,
} from "#engines/peer/trust/certificates.ts";
import { gcmOpen, gcmSeal, ivBytes } from "#kernel/access/tokens-jwe.ts";
import type { ClusterAdmission } from "#kernel/declare/services.ts";

const keyBytes = 32;
const format = "lya1";

export interface AuthorityKeys {
  readonly masterKey: Uint8Array;
  readonly clusterId: string;
}

/** Encrypts the authority. Only the cluster's master key can open it. */
export function sealAuthority(
  authority: Authority,
  { masterKey, clusterId }: AuthorityKeys,
  random: Random,
): string {
  const iv = random.bytes(ivBytes);
  const text = Buffer.from(JSON.stringify(authority));
  const { ciphertext, tag } = gcmSeal(lockKeyOf(masterKey), iv, Buffer.from(clusterId), text);
  return [format, iv, ciphertext, tag]
    .map((part) => (typeof part === "string" ? part : Buffer.from(part).toString("base64url")))
    .join(".");
}

/** Throws if it was encrypted with another master key. */
export function openAuthority(sealed: string, { masterKey, clusterId }: AuthorityKeys): Authority {
  const [version, ...parts] = sealed.split(".");
  const [iv, ciphertext, tag] = parts.map((part) => Buffer.from(part, "base64url"));
  const text =
    version !== format || iv === undefined || ciphertext === undefined || tag === undefined
      ? null
      : gcmOpen(lockKeyOf(masterKey), iv, Buffer.from(clusterId), { ciphertext, tag });
  if (text === null)
    throw new Error(
      "the cluster's certificate authority can't be unlocked: this isn't the master key that the cluster was created with",
    );
  return JSON.parse(Buffer.from(text).toString()) as Authority;
}

/** What the kernel needs to add nodes, on a node with the master key. */
export function clusterAdmission(
  keys: AuthorityKeys & { readonly allKeys: Keys },
  authorityCertificate: string,
): ClusterAdmission {
  return {
    authority: authorityCertificate,
    fingerprint: fingerprintOf(authorityCertificate),
    keyHashOf,
    issue: ({ sealedAuthority, certificateRequest, nodeId, now }) =>
      issueNodeCertificate({
        authority: openAuthority(sealedAuthority, keys),
        clusterId: keys.clusterId,
        certificateRequest,
        nodeId,
        now,
      }),
    masterKey: () => Buffer.concat(keys.allKeys.all().map(({ bytes }) => bytes)).toString("base64"),
  };
}

function lockKeyOf(masterKey: Uint8Array): Uint8Array {
  return new Uint8Array(
    hkdfSync("sha256", masterKey, new Uint8Array(0), "lyceum cluster authority 1", keyBytes),
  );
}
