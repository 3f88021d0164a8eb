/**
 * The cluster's certificate authority and its nodes' certificates (ECDSA P-256). A certificate names the cluster and
 * the node, not a host, because nodes can move and have several names.
 */

import { createHash, createPrivateKey, createPublicKey, randomBytes, X509Certificate } from "node:crypto";
import type { Pkcs10CertificateRequest } from "@peculiar/x509";
import { dayMs } from "#base/time-units.ts";
import type { NodeId } from "#raft/configuration.ts";

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;
/** Certificates are valid from some time before they are created, for machines whose clock is behind. */
const clockSkewMs = dayMs;
const authorityDays = 3_653;
const nodeDays = 548;

/** The key that signs the cluster's certificates, and its own certificate. Both PEM. */
export interface Authority {
  readonly certificate: string;
  readonly privateKey: string;
}

/** How a node proves who it is. All PEM. Other nodes are checked against the authority's certificate. */
export interface NodeCredentials {
  readonly certificate: string;
  readonly privateKey: string;
  readonly authority: string;
}

/** Works with the browser's and Node's types, because the web app's compiler reads this file too. */
type Key = Awaited<ReturnType<typeof crypto.subtle.importKey>>;

interface KeyPair {
  readonly privateKey: Key;
  readonly publicKey: Key;
}

/** Who a certificate belongs to. */
export interface NodeIdentity {
  readonly clusterId: string;
  readonly nodeId: NodeId;
}

export async function createAuthority(options: {
  readonly clusterId: string;
  readonly now: number;
}): Promise<Authority> {
  const x509 = await library();
  const keys = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: newSerialNumber(),
    name: `CN=Lyceum cluster ${options.clusterId}`,
    ...validity(options.now, authorityDays),
    signingAlgorithm: algorithm,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return {
    certificate: await pem(certificate.rawData, "CERTIFICATE"),
    privateKey: await privateKeyPem(keys),
  };
}

/** A new key, which never leaves its node, and a certificate request for it. */
export async function createNodeKeyAndRequest(): Promise<{
  readonly privateKey: string;
  readonly certificateRequest: string;
}> {
  const keys = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  return { privateKey: await privateKeyPem(keys), certificateRequest: await requestFor(keys) };
}

/** A new certificate request for an existing key. */
export async function createRequestForKey(privateKey: string): Promise<string> {
  const spki = createPublicKey(privateKey).export({ type: "spki", format: "der" });
  return requestFor({
    privateKey: await importSigningKey(privateKey),
    publicKey: await crypto.subtle.importKey("spki", spki, algorithm, true, ["verify"]),
  });
}

/** The SHA-256 of the key in a request, in hexadecimal. Null if the request is invalid or not signed by its own key. */
export async function keyHashOf(certificateRequest: string): Promise<string | null> {
  try {
    const request = await parseRequest(certificateRequest);
    if (!(await request.verify())) return null;
    return createHash("sha256").update(Buffer.from(request.publicKey.rawData)).digest("hex");
  } catch {
    return null;
  }
}

/** Thrown if a certificate request is invalid or not signed by its own key. */
export class CertificateRequestInvalid extends Error {
  override readonly name = "CertificateRequestInvalid";
}

/** A certificate for the key of `certificateRequest`. The name comes from here, never from the request. */
export async function issueNodeCertificate(options: {
  readonly authority: Authority;
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly certificateRequest: string;
  readonly now: number;
  /** For tests. Default: a year and a half. */
  readonly validDays?: number;
}): Promise<string> {
  const x509 = await library();
  const { authority, clusterId, nodeId, now } = options;
  const request = await parseRequest(options.certificateRequest);
  if (!(await request.verify().catch(() => false)))
    throw new CertificateRequestInvalid(
      "the certificate request isn't signed by its own key; create a new one",
    );
  const issuer = new x509.X509Certificate(authority.certificate);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: newSerialNumber(),
    subject: `CN=${nodeId}`,
    issuer: issuer.subject,
    ...validity(now, options.validDays ?? nodeDays),
    signingAlgorithm: algorithm,
    publicKey: request.publicKey,
    signingKey: await importSigningKey(authority.privateKey),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([
        x509.ExtendedKeyUsage.serverAuth,
        x509.ExtendedKeyUsage.clientAuth,
      ]),
      new x509.SubjectAlternativeNameExtension([{ type: "url", value: identityUri({ clusterId, nodeId }) }]),
      await x509.SubjectKeyIdentifierExtension.create(request.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey),
    ],
  });
  return pem(certificate.rawData, "CERTIFICATE");
}

/** Whether a certificate belongs to the key of this request. */
export async function isForRequest(
  certificate: X509Certificate,
  certificateRequest: string,
): Promise<boolean> {
  const wanted = Buffer.from((await parseRequest(certificateRequest)).publicKey.rawData);
  return wanted.equals(certificate.publicKey.export({ type: "spki", format: "der" }));
}

/** Who a certificate names, or null if it is not a node's. Does not check whether it can be trusted. */
export function identityOf(certificate: X509Certificate): NodeIdentity | null {
  const [, clusterId, nodeId] =
    /^URI:lyceum:\/\/([0-9a-f]{32})\/([0-9a-z-]{1,64})$/.exec(certificate.subjectAltName ?? "") ?? [];
  return clusterId === undefined || nodeId === undefined ? null : { clusterId, nodeId };
}

/** The SHA-256 of the authority's certificate, in hexadecimal. Join tokens contain it. */
export function fingerprintOf(certificate: string | Buffer): string {
  return createHash("sha256").update(new X509Certificate(certificate).raw).digest("hex");
}

/** Whether less than a third of a certificate's lifetime is left. */
export function isRenewalDue(certificate: string, now: number): boolean {
  const { validFromDate, validToDate } = new X509Certificate(certificate);
  return validToDate.getTime() - now < (validToDate.getTime() - validFromDate.getTime()) / 3;
}

/** What is wrong with these credentials, in a sentence. Null if they are fine. */
export function credentialsProblem(
  credentials: NodeCredentials,
  self: NodeIdentity,
  now: number,
): string | null {
  const own = new X509Certificate(credentials.certificate);
  const authority = new X509Certificate(credentials.authority);
  const identity = identityOf(own);
  if (!own.verify(authority.publicKey))
    return "this node's certificate wasn't signed by the cluster's authority";
  if (!own.checkPrivateKey(createPrivateKey(credentials.privateKey)))
    return "this node's certificate belongs to another private key";
  if (identity?.clusterId !== self.clusterId || identity.nodeId !== self.nodeId)
    return `this node's certificate names ${identity === null ? "no node" : identityUri(identity)}, not ${identityUri(self)}`;
  return validityProblem(own, now, "this node's certificate");
}

/** If a certificate has expired or is not valid yet: what to do about it. Otherwise null. */
export function validityProblem(certificate: X509Certificate, now: number, whose: string): string | null {
  if (now < certificate.validFromDate.getTime())
    return `${whose} isn't valid before ${certificate.validFromDate.toISOString()}, and this machine's clock says ${new Date(now).toISOString()}: correct the clock`;
  if (now > certificate.validToDate.getTime())
    return `${whose} expired on ${certificate.validToDate.toISOString()}, and this machine's clock says ${new Date(now).toISOString()}: correct the clock, or let the node join again with a new token`;
  return null;
}

function identityUri({ clusterId, nodeId }: NodeIdentity): string {
  return `lyceum://${clusterId}/${nodeId}`;
}

async function parseRequest(text: string): Promise<Pkcs10CertificateRequest> {
  const x509 = await library();
  try {
    return new x509.Pkcs10CertificateRequest(text);
  } catch (cause) {
    throw new CertificateRequestInvalid("this isn't a certificate request (PKCS#10, PEM)", { cause });
  }
}

async function requestFor(keys: KeyPair): Promise<string> {
  const x509 = await library();
  const request = await x509.Pkcs10CertificateRequestGenerator.create({
    name: "CN=Lyceum node",
    keys,
    signingAlgorithm: algorithm,
  });
  return pem(request.rawData, "CERTIFICATE REQUEST");
}

function importSigningKey(text: string): Promise<Key> {
  const pkcs8 = createPrivateKey(text).export({ type: "pkcs8", format: "der" });
  return crypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]);
}

async function privateKeyPem(keys: KeyPair): Promise<string> {
  return pem(await crypto.subtle.exportKey("pkcs8", keys.privateKey), "PRIVATE KEY");
}

async function pem(raw: ArrayBuffer, tag: string): Promise<string> {
  const x509 = await library();
  return `${x509.PemConverter.encode(raw, tag)}\n`;
}

function validity(now: number, days: number): { notBefore: Date; notAfter: Date } {
  return { notBefore: new Date(now - clockSkewMs), notAfter: new Date(now + days * dayMs) };
}

/** 126 random bits. The highest bits are fixed, because a serial number must be positive and have its full length. */
function newSerialNumber(): string {
  const bytes = randomBytes(16);
  bytes.writeUInt8((bytes.readUInt8(0) & 0x3f) | 0x40, 0);
  return bytes.toString("hex");
}

/** Only loaded when a certificate is created, which is rare. */
async function library() {
  await import("reflect-metadata");
  return import("@peculiar/x509");
}
