/** A SAML identity provider whose responses a test can take apart and forge. */
import { X509Certificate } from "node:crypto";
import { promisify } from "node:util";
import { inflateRawSync } from "node:zlib";
import { signXml } from "@node-saml/node-saml/lib/xml.js";
import { type EncryptionAlgorithm, encrypt } from "xml-encryption";
import { hourMs } from "#base/time-units.ts";
import { createSamlKey } from "#engines/sign-in/saml-metadata.ts";
import type { Visit } from "./school.ts";

const entityId = "https://idp.lindenhof.example";
const assertionNamespace = 'xmlns="urn:oasis:names:tc:SAML:2.0:assertion"';

/** What a genuine assertion would say. A test overrides parts of it. */
export interface AssertionFields {
  readonly id: string;
  readonly issuer: string;
  readonly nameId: string;
  readonly format: string;
  readonly email: string;
  readonly groups: readonly string[];
  readonly requestId: string;
  readonly recipient: string;
  readonly audience: string;
  readonly notBefore: number;
  readonly notOnOrAfter: number;
}

export interface Forge {
  readonly assertion: (fields?: Partial<AssertionFields>) => string;
  readonly response: (content: string) => string;
  /** Signs the root element, by default with the provider's key. */
  readonly signed: (xml: string, key?: Key) => string;
}

type Key = Awaited<ReturnType<typeof createSamlKey>>;

/** An encrypted assertion for the owner of this certificate in PEM. */
export async function encrypted(assertion: string, pem: string, encryptionAlgorithm: EncryptionAlgorithm) {
  const data = await promisify(encrypt)(assertion, {
    pem,
    rsa_pub: new X509Certificate(pem).publicKey.export({ type: "spki", format: "pem" }),
    keyEncryptionAlgorithm: "http://www.w3.org/2001/04/xmlenc#rsa-oaep-mgf1p",
    encryptionAlgorithm,
    disallowEncryptionWithInsecureAlgorithm: false,
    warnInsecureAlgorithm: false,
  });
  return `<EncryptedAssertion ${assertionNamespace}>${data}</EncryptedAssertion>`;
}

export async function openSamlProvider() {
  const own = await createSamlKey(Date.now());
  const certificate = own.certificate.replaceAll(/-----[^-]+-----|\s/g, "");
  const metadataXml = `<EntityDescriptor xmlns="urn:oasis:names:tc:SAML:2.0:metadata" entityID="${entityId}">
    <IDPSSODescriptor>
      <KeyDescriptor><KeyInfo xmlns="http://www.w3.org/2000/09/xmldsig#"><X509Data><X509Certificate>${certificate}</X509Certificate></X509Data></KeyInfo></KeyDescriptor>
      <SingleSignOnService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="${entityId}/sso"/>
    </IDPSSODescriptor>
  </EntityDescriptor>`;

  function signed(xml: string, key = own): string {
    const location = { reference: "/*/*[local-name()='Issuer']", action: "after" } as const;
    const algorithms = { signatureAlgorithm: "sha256", digestAlgorithm: "sha256" } as const;
    return signXml(xml, "/*", location, {
      privateKey: key.privateKey,
      publicCert: key.certificate,
      ...algorithms,
    });
  }

  /** Answers our request with the XML that `make` returns. */
  function answering(make: (forge: Forge) => string | Promise<string>): Visit {
    return async (url) => {
      const query = new URL(url).searchParams;
      const request = inflateRawSync(Buffer.from(query.get("SAMLRequest") ?? "", "base64")).toString();
      const find = (pattern: RegExp) => pattern.exec(request)?.[1] ?? "";
      const genuine: AssertionFields = {
        id: "_genuine",
        issuer: entityId,
        nameId: "mallory",
        format: "urn:oasis:names:tc:SAML:2.0:nameid-format:persistent",
        email: "mallory@lindenhof.example",
        groups: [],
        requestId: find(/ ID="([^"]+)"/),
        recipient: find(/AssertionConsumerServiceURL="([^"]+)"/),
        audience: find(/Issuer[^>]*>([^<]+)</),
        notBefore: Date.now() - hourMs,
        notOnOrAfter: Date.now() + hourMs,
      };
      const xml = await make({
        signed,
        assertion: (fields) => assertionXml({ ...genuine, ...fields }),
        response: (content) => responseXml(genuine, content),
      });
      const form = {
        SAMLResponse: Buffer.from(xml).toString("base64"),
        RelayState: query.get("RelayState") ?? "",
      };
      return { url: genuine.recipient, form };
    };
  }

  return {
    settings: { connection: { metadataXml } },
    answering,
    /** A genuine response with a signed assertion. */
    as: (fields: Partial<AssertionFields> = {}) =>
      answering(({ assertion, response }) => response(signed(assertion(fields)))),
  };
}

function responseXml({ requestId, recipient }: AssertionFields, content: string): string {
  return [
    `<p:Response xmlns:p="urn:oasis:names:tc:SAML:2.0:protocol" ID="_response" Version="2.0" InResponseTo="${requestId}" Destination="${recipient}">`,
    `<Issuer ${assertionNamespace}>${entityId}</Issuer>`,
    '<p:Status><p:StatusCode Value="urn:oasis:names:tc:SAML:2.0:status:Success"/></p:Status>',
    `${content}</p:Response>`,
  ].join("");
}

function assertionXml(fields: AssertionFields): string {
  const [from, until] = [fields.notBefore, fields.notOnOrAfter].map((at) => new Date(at).toISOString());
  const attribute = (name: string, values: readonly string[]) =>
    `<Attribute Name="${name}">${values.map((value) => `<AttributeValue>${value}</AttributeValue>`).join("")}</Attribute>`;
  return [
    `<Assertion ${assertionNamespace} ID="${fields.id}" Version="2.0" IssueInstant="${from}"><Issuer>${fields.issuer}</Issuer>`,
    `<Subject><NameID Format="${fields.format}">${fields.nameId}</NameID>`,
    '<SubjectConfirmation Method="urn:oasis:names:tc:SAML:2.0:cm:bearer">',
    `<SubjectConfirmationData InResponseTo="${fields.requestId}" Recipient="${fields.recipient}" NotOnOrAfter="${until}"/>`,
    `</SubjectConfirmation></Subject><Conditions NotBefore="${from}" NotOnOrAfter="${until}">`,
    `<AudienceRestriction><Audience>${fields.audience}</Audience></AudienceRestriction></Conditions>`,
    `<AttributeStatement>${attribute("email", [fields.email])}${attribute("groups", fields.groups)}</AttributeStatement></Assertion>`,
  ].join("");
}
