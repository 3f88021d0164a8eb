/** What the two sides of SAML tell each other once: addresses and certificates (SAML Metadata 2.0). */
import { X509Certificate } from "node:crypto";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { ProviderFailure } from "./port.ts";
import { contentOf, elementsAt, namespaces, parseXml } from "./saml-xml.ts";

const redirectBinding = "urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect";
const certificatesMax = 4;
const ownCertificateDays = 3_653;

export const IdpMetadata = z.object({
  entityId: z.string(),
  signInUrl: z.string(),
  /** PEM. There are several while the provider changes its key. */
  certificates: z.array(z.string()).readonly(),
});
export type IdpMetadata = z.output<typeof IdpMetadata>;

/** Reads the metadata of one identity provider. */
export async function readIdpMetadata(xml: string): Promise<IdpMetadata> {
  const root = await parseXml(xml);
  const [provider, another] = root.getElementsByTagNameNS(namespaces.metadata, "IDPSSODescriptor");
  if (provider === undefined || another !== undefined)
    throw new ProviderFailure("invalid", "This isn't the SAML metadata of exactly one identity provider.");
  const entityId = provider.parentElement?.getAttribute("entityID") ?? "";
  const signInUrl = elementsAt(provider, namespaces.metadata, "SingleSignOnService")
    .find((service) => service.getAttribute("Binding") === redirectBinding)
    ?.getAttribute("Location");
  const certificates = elementsAt(provider, namespaces.metadata, "KeyDescriptor")
    .filter((key) => key.getAttribute("use") !== "encryption")
    .flatMap((key) => elementsAt(key, namespaces.signature, "KeyInfo", "X509Data", "X509Certificate"))
    .map((element) => new X509Certificate(Buffer.from(contentOf(element), "base64")).toString());
  if (entityId === "" || !signInUrl || !/^https?:\/\//.test(signInUrl) || certificates.length === 0)
    throw new ProviderFailure(
      "invalid",
      "The metadata needs an entity ID, a sign-in address for HTTP-Redirect and a signing certificate.",
    );
  return { entityId, signInUrl, certificates: certificates.slice(0, certificatesMax) };
}

/** When the last of these certificates expires, in milliseconds UTC. Null without any. */
export function expiryOf(certificates: readonly string[]): number | null {
  const ends = certificates.map((pem) => new X509Certificate(pem).validToDate.getTime());
  return ends.length === 0 ? null : Math.max(...ends);
}

/** Our own key, which signs requests and decrypts assertions, and its certificate. Both PEM. */
export async function createSamlKey(now: number): Promise<{ privateKey: string; certificate: string }> {
  await import("reflect-metadata");
  const x509 = await import("@peculiar/x509");
  const algorithm = {
    name: "RSASSA-PKCS1-v1_5",
    hash: "SHA-256",
    modulusLength: 2048,
    publicExponent: new Uint8Array([1, 0, 1]),
  };
  const keys = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: "CN=Lyceum",
    notBefore: new Date(now - dayMs),
    notAfter: new Date(now + ownCertificateDays * dayMs),
    signingAlgorithm: algorithm,
    keys,
  });
  const pkcs8 = await crypto.subtle.exportKey("pkcs8", keys.privateKey);
  return {
    privateKey: x509.PemConverter.encode(pkcs8, "PRIVATE KEY"),
    certificate: certificate.toString("pem"),
  };
}
